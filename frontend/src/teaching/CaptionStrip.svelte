<!-- The strip below the picture: the step's output, its caption or question, its progress and its buttons. -->
<script lang="ts">
  import { access } from '../state/access.svelte';
  import FigureView from '../pictures/figure/FigureView.svelte';
  import Icon from '../parts/Icon.svelte';
  import { player } from '../player/player.svelte';
  import { isAtOpening, isInOwnDetour } from '../player/stepKinds';
  import { presentation } from '../settings/presentation.svelte';
  import { route } from '../state/route.svelte';
  import { settings } from '../settings/settings.svelte';
  import { localize, t } from '../text/index.svelte';
  import { attempts } from '../views/exercises/attempts.svelte';
  import { exercise } from '../state/exercise.svelte';
  import { showSteps } from './scenes/steps.svelte';
  import { lessonSource } from './lessonSource.svelte';
  import LessonTools from './LessonTools.svelte';
  import Options from './Options.svelte';
  import Preparing from './Preparing.svelte';
  import { projector } from '../actions/projector.svelte';
  import SceneTools from './SceneTools.svelte';
  import StepProgress from './StepProgress.svelte';
  import { teaching } from '../actions/teaching.svelte';

  const { step } = $derived(player);
  const isInLab = $derived(route.view === 'exercise');
  /** A student who is elsewhere gets the class's questions too, and the offer of an exercise. */
  const playing = $derived.by(() => {
    const found = step && player.source !== lessonSource ? undefined : lessonSource.position?.playing;
    const offered = found?.exercise && found.exercise !== exercise.record?.exercise && !exercise.moving;
    return teaching.leads || (step && !isInLab) || offered || found?.question?.phase === 'voting' ? found : undefined;
  });
  const [away, alone] = $derived([playing?.away ?? null, playing?.alone ?? false]);
  const isOpening = $derived(!!playing && isAtOpening(playing));
  const question = $derived(away || projector.shown ? null : playing?.question);
  const isAnswered = $derived(question?.phase === 'answered' && (lessonSource.playback?.isAtEnd ?? true));
  const say = $derived(localize(step?.say ?? playing?.caption ?? ''));
  const notes = $derived(
    playing?.alone && (!away || isInOwnDetour(playing)) && question?.phase !== 'voting' && question?.phase !== 'closed'
      ? localize(playing.desk?.explanation ?? '')
      : '',
  );
  const problem = $derived(step?.problem ?? (step?.state === 'failed' ? t('scene.noReason') : playing?.problem));
  const [number, count] = $derived(step ? [step.number, step.count] : [playing?.step ?? 0, playing?.lesson.steps ?? 0]);
  const isScene = $derived(!playing || playing.lesson.scene !== '');
  /** The segments of the progress bar: a scene's steps, or a lesson's parts. */
  const parts = $derived(
    isScene ? Array.from({ length: count }, (_, first) => ({ first, minutes: 1 })) : playing!.lesson.parts,
  );
  const below = $derived(route.view === 'pictures' || !player.focus ? undefined : step?.figures.at(-1));
  /** A listing gets the height of its lines. */
  const lines = $derived(
    below?.panels.reduce((sum, { body }) => sum + (body.form === 'listing' ? body.lines.length + 2 : 8), 0) ?? 0,
  );

  showSteps();
</script>

{#if below && player.starting === null}
  <div data-below-view style:height="min(36dvh, {lines * 1.6 + 2.4}rem)">
    {#if player.focus?.figure}<FigureView
        figure={player.focus.figure}
        versions={step?.figures}
        label={t('view.pictures')}
        most={1.3}
      />{/if}
  </div>
{/if}
{#if player.starting === null && (playing || (step && player.source !== lessonSource))}
  <section
    class={[
      'relative column gap-6 on-bar',
      { presenting: presentation.on, slim: playing?.is_live && teaching.leads, asks: question },
    ]}
    data-testid="scene"
    data-state={step?.state}
    data-waits={step?.waits ?? false}
    data-step={number}
    data-steps={count}
    aria-label={t('scene.caption')}
    data-keeps-following
  >
    {#if playing && lessonSource.playback && lessonSource.switched}<p
        class="switched absolute on-bar text-brass text-18 weight-650 nowrap"
        role="status"
        data-testid="lesson-cluster"
      >
        {t(`teach.cluster.${lessonSource.switched}`)}
      </p>{/if}
    {#if problem}<p class="text-red weight-600 text-20" role="alert" data-testid="scene-reason">
        {localize(problem)}
        {#if !isScene && teaching.leads}{t('teach.failed')}{/if}
      </p>{/if}
    <div class="main aligned gap-16 grow">
      <div class="words grow min-w-0">
        {#if isScene && step && !presentation.on}<b class="text-brass">{localize(step.title)}</b>{/if}
        {#if away && teaching.leads && (playing?.is_live || say !== localize(away))}<p
            class="text-brass weight-600"
            data-testid="lesson-away"
          >
            {#if playing?.is_live}{t('teach.live')} <span class="no-phone">{t('teach.liveKeys')}</span>{:else}{t(
                'teach.detour',
                { title: localize(away) },
              )}{/if}
          </p>{/if}
        {#if playing && isOpening}<p class="text-brass weight-600 text-20" data-testid="lesson-part">
            {t('teach.partOf', { number: playing.part + 1, count: playing.lesson.parts.length })}
          </p>{/if}
        <div class="stack grid items-center">
          <p class={['say weight-650', { title: isOpening }]} data-testid="scene-say" aria-live="polite">
            {question && !isAnswered
              ? localize(question.ask)
              : say || t('teach.preparing')}{#if playing && playing.result !== null && step?.waits}: <span
                class={playing.result ? 'text-ok' : 'text-red'}
              >
                {t(playing.result ? 'teach.yes' : 'teach.no')}
              </span>{/if}
          </p>
          {#if question}<p class="say weight-650 unseen" aria-hidden="true">
              {isAnswered ? localize(question.ask) : say}
            </p>{/if}
        </div>
        {#if playing?.is_over && !isScene}<p class="text-brass weight-600" role="status" data-testid="lesson-over">
            {t(teaching.leads ? 'teach.overLeads' : 'teach.over')}
          </p>{/if}
        {#if step?.isChanged && step.waits && !playing && access.actsHere}<p
            class="text-amber weight-600"
            role="status"
            data-testid="scene-interrupted"
          >
            {t('scene.interrupted')}
          </p>{/if}
      </div>
      {#if question?.phase === 'voting' && !alone && teaching.leads}
        <p class="text-center nowrap" data-testid="vote-count">
          {#if access.view.is_class && !teaching.own}<b class="block say text-brass">
              {t('teach.count', { count: question.count })}
            </b><span class="block" data-testid="page-count">
              {t('teach.pages', { count: playing?.desk?.pages ?? 0 })}
            </span>{access.joinAddress.replace(/^\w+:\/\//, '')}{:else}<b class="text-brass">
              {t('teach.hands')}
            </b>{/if}
          {#if question.round > 1}<b class="block">{t('teach.round', { round: question.round })}</b>{/if}
        </p>
      {/if}
      <p class={['aligned gap-6 muted nowrap', { 'no-phone': !isScene }]}>
        <span class={['flex', { unseen: step?.waits !== false || step.state !== 'playing' }]}>
          <Icon name="play" fill size={1} />
        </span>{step && step.state !== 'playing' ? t(`scene.${step.state}`) : `${number + 1}/${count}`}
      </p>
      {#if isScene && step && (teaching.leads || !playing) && !teaching.collecting}<SceneTools {step} />{/if}
    </div>
    {#if playing}
      <Preparing />
      {#if playing.exercise && !away}
        {#if !access.may('server')}<p class="muted">{t('saved.noExercise')}</p>
        {:else if teaching.leads && access.view.is_class && !alone}{#if !projector.shown}<StepProgress
              id={playing.exercise}
            />{/if}
        {:else if !isInLab || route.part !== playing.exercise || access.follows}
          <p>
            <button
              class="button primary text-18"
              data-testid="lesson-exercise"
              onclick={() => attempts.show(playing.exercise)}
            >
              <Icon name="exercises" />{t('exercise.open')}
            </button>
          </p>
        {/if}
      {/if}
      {#if question}<Options {question} {isAnswered} {alone} />{/if}
      {#if question && !teaching.leads}<p class={['muted', { unseen: isAnswered }]} role="status">
          {t(`teach.phone.${question.phase === 'voting' ? (question.round > 1 ? 'again' : 'voting') : 'closed'}`)}
        </p>{/if}
      {#if notes && settings.upright && question}
        {#if isAnswered}<details>
            <summary class="muted pad-6-8">{t('teach.explanation')}</summary>
            <p class="notes scroll leading-wide" data-testid="lesson-notes">{notes}</p>
          </details>{/if}
      {:else if notes}<p
          class={['notes scroll leading-wide', { unseen: question && !isAnswered }]}
          data-testid="lesson-notes"
        >
          {notes}
        </p>{/if}
      {#if !isScene && teaching.leads && (presentation.hasControls || alone || settings.phone) && !teaching.collecting}<LessonTools
          {playing}
        />{/if}
    {/if}
    <div class="parts absolute flex gap-4" aria-hidden="true">
      {#each parts as { first, minutes }, index (index)}<i
          style:flex={minutes}
          style:--done="{(100 * (number + 1 - first)) / ((parts[index + 1]?.first ?? count) - first)}%"
        ></i>{/each}
    </div>
  </section>
{/if}

<style>
  section {
    min-height: 6.2rem;
    padding: var(--space-6) var(--space-32) var(--space-16);
  }

  .say {
    font-size: var(--text-24);
    line-height: 1.25;
  }

  .presenting .say {
    font-size: var(--text-28);
  }

  section .say.title {
    font-size: var(--text-32);
  }

  /* It sits on the strip's upper edge, and takes no room. */
  .switched {
    z-index: 10;
    right: var(--space-8);
    padding-inline: var(--space-12);
    border: var(--stroke) solid currentcolor;
    border-radius: var(--radius-pill);
    line-height: 1.15;
    translate: 0 -85%;
    pointer-events: none;
  }

  /* The strip scrolls there, and would clip it. */
  :global([data-phone]) .switched {
    position: fixed;
    font-size: var(--text-16);
  }

  /* The live cluster needs the room. */
  .slim {
    min-height: 0;
  }

  .slim .say {
    position: absolute;
    opacity: 0;
  }

  .notes {
    max-height: 22dvh;
  }

  :global([data-phone]) .notes {
    max-height: 14dvh;
  }

  .parts {
    inset: auto 0 0;
    height: 0.4rem;
  }

  i {
    background: linear-gradient(to right, var(--brass) var(--done), var(--line) var(--done));
  }

  :global([data-phone]) section {
    min-height: 0;
    max-height: 70dvh;
    padding-inline: var(--space-12);
    overflow-y: auto;
  }

  :global([data-phone]) section .say {
    font-size: var(--text-20);
  }

  :global([data-upright]) .main {
    flex-wrap: wrap;
    justify-content: space-between;
    gap: var(--space-4) var(--space-8);
  }

  :global([data-upright]) .words {
    flex-basis: 100%;
  }

  /* A shorter caption must not move the picture. */
  :global([data-upright]) section:not(.slim, .asks) .words {
    min-height: calc(3 * 1.25 * var(--text-20));
  }
</style>
