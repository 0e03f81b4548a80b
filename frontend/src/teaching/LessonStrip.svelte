<script lang="ts">
  /** The strip below the picture during a lesson: its caption or question, its progress and its buttons. */
  import { untrack } from 'svelte';
  import { access } from '../access/access.svelte';
  import Icon from '../parts/Icon.svelte';
  import { presentation } from '../shell/presentation.svelte';
  import { route } from '../state/route.svelte';
  import { saved } from '../state/server';
  import { settings } from '../state/settings.svelte';
  import { store } from '../state/store.svelte';
  import { localize, t } from '../text/index.svelte';
  import { attempts } from '../views/exercises/attempts.svelte';
  import { presenter } from '../views/scenes/presenter.svelte';
  import { showSteps } from '../views/scenes/steps.svelte';
  import type { PlayingLesson } from '../wire';
  import LessonTools from './LessonTools.svelte';
  import Options from './Options.svelte';
  import { projector } from './projector.svelte';
  import StepProgress from './StepProgress.svelte';
  import { teaching } from './teaching.svelte';

  const { playing }: { playing: PlayingLesson } = $props();
  const { lesson, away, alone } = $derived(playing);
  const scene = $derived(store.run?.branch === playing.branch ? presenter.record : undefined);
  const question = $derived(away || projector.shown || (alone && playing.is_preparing) ? null : playing.question);
  /** The page is a moment behind the server. */
  const waits = $derived(playing.waits && !playing.is_preparing && scene?.waits === true && (away !== null || scene.say?.en === playing.caption.en));
  const isAnswered = $derived(question?.phase === 'answered' && (waits || !teaching.isHere));
  const text = $derived(localize(question && !isAnswered ? question.ask : away ? (scene?.say ?? away) : playing.caption));
  const problem = $derived(playing.problem ?? (scene?.state === 'failed' ? scene.reason : null));
  const notes = $derived(alone && !away && (!playing.question || isAnswered) ? localize(playing.desk?.notes ?? '') : '');
  const ends = $derived([...lesson.parts.slice(1).map(({ first }) => first), lesson.steps]);
  const isInLab = $derived(route.view === 'exercise');
  showSteps(() => (teaching.isHere && !isInLab ? scene : undefined));
  const isLive = $derived(away !== null && store.run?.branch === playing.branch && !scene);
  $effect(() => void (isLive && teaching.leads && untrack(() => route.go(route.cluster))));
</script>

<section class="relative column gap-6 on-bar" class:presenting={presentation.on} data-testid="scene" data-state={scene?.state} data-waits={waits} data-step={playing.step} data-steps={lesson.steps} aria-label={t('scene.caption')} data-keeps-following>
  {#if problem}<p class="text-red weight-600 text-20" role="alert" data-testid="scene-reason">{localize(problem)} {#if teaching.leads}{t('teach.failed')}{/if}</p>{/if}
  <div class="aligned gap-16 grow">
    <div class="grow min-w-0">
      {#if away && teaching.leads && !(scene && text === localize(away))}<p class="text-brass weight-600" data-testid="lesson-away">{scene ? t('teach.detour', { title: localize(away) }) : t('teach.live')}</p>{/if}
      <p class="say weight-650" data-testid="scene-say" aria-live="polite">
        {text}{#if playing.result !== null}{': '}<span class={playing.result ? 'text-ok' : 'text-red'}>{t(playing.result ? 'teach.yes' : 'teach.no')}</span>{/if}
      </p>
      {#if settings.phone && teaching.leads && (playing.is_preparing || (scene && !waits && !problem))}<p class="text-brass" role="status">{t(playing.is_preparing ? 'teach.preparing' : 'teach.playing')}</p>{/if}
      {#if playing.is_over}<p class="text-brass weight-600" role="status" data-testid="lesson-over">{t(teaching.leads ? 'teach.overLeads' : 'teach.over')}</p>{/if}
      {#if scene?.interrupted && scene.waits && teaching.leads}<p class="text-amber weight-600" role="status" data-testid="scene-interrupted">{t('scene.interrupted')}</p>{/if}
    </div>
    {#if question?.phase === 'voting' && !alone && teaching.leads}
      <p class="text-center nowrap" data-testid="vote-count">
        {#if access.view.is_class}<b class="block say text-brass">{t('teach.count', { count: question.count })}</b><span class="block" data-testid="page-count">{t('teach.pages', { count: playing.desk?.pages ?? 0 })}</span>{access.view.address.replace(/^\w+:\/\//, '')}{:else}<b class="text-brass">{t('teach.hands')}</b>{/if}
        {#if question.round > 1}<b class="block">{t('teach.round', { round: question.round })}</b>{/if}
      </p>
    {/if}
    <p class="aligned gap-6 muted nowrap no-phone">
      {#if playing.is_preparing}<span role="status">{t('teach.preparing')}</span>{:else if scene && !waits}<Icon name="play" fill size={1} />{/if}{playing.step + 1}/{lesson.steps}
    </p>
  </div>
  {#if playing.exercise && !away}
    {#if saved}<p class="muted">{t('saved.noExercise')}</p>
    {:else if teaching.leads && access.view.is_class && !alone}{#if !projector.shown}<StepProgress id={playing.exercise} />{/if}
    {:else if !isInLab || route.part !== playing.exercise || access.follows}
      <p><button class="button primary text-18" data-testid="lesson-exercise" onclick={() => attempts.show(playing.exercise ?? '')}><Icon name="exercises" />{t('exercise.open')}</button></p>
    {/if}
  {/if}
  {#if question}<Options {question} {isAnswered} {alone} />{/if}
  {#if question && !teaching.leads && !isAnswered}<p class="muted" role="status">{t(`teach.phone.${question.phase === 'voting' ? (question.round > 1 ? 'again' : 'voting') : 'closed'}`)}</p>{/if}
  {#if notes}<p class="notes scroll leading-wide" data-testid="lesson-notes">{notes}</p>{/if}
  {#if teaching.leads && (presentation.hasControls || alone) && !teaching.collecting}<LessonTools {playing} />{/if}
  <div class="parts absolute flex gap-4" aria-hidden="true">
    {#each lesson.parts as { first, minutes }, index (index)}<i style:flex={minutes} style:--done="{(100 * (playing.step + 1 - first)) / (ends[index]! - first)}%"></i>{/each}
  </div>
</section>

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

  .notes {
    max-height: 22dvh;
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
</style>
