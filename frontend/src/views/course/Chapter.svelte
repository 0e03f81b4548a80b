<!-- The text of a chapter: one step at a time, and at the end what was learnt. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { attempt } from '../../actions/actions';
  import Icon from '../../parts/Icon.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { api } from '../../state/api';
  import { exercise } from '../../state/exercise.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { ChapterStepRecord, ExerciseRecord, StepRequest } from '../../wire';
  import { attempts } from '../exercises/attempts.svelte';
  import Paragraphs from '../exercises/Paragraphs.svelte';
  import { shells } from '../terminal/shells.svelte';
  import AfterCourse from './AfterCourse.svelte';
  import { courses } from './courses.svelte';
  import Damage from './Damage.svelte';
  import { learner } from './learner.svelte';
  import Review from './Review.svelte';
  import Step from './Step.svelte';

  const { record, current, isOwn }: { record: ExerciseRecord; current: ChapterStepRecord; isOwn: boolean } = $props();
  const place = $derived(courses.placeOf(record.exercise));
  const isPassed = $derived(record.state === 'passed');
  const reached = $derived(isPassed ? record.steps : current.number);
  /** The step that is read; after the last one comes the end. */
  let at = $derived(reached);
  const step = $derived(at === current.number ? current : exercise.step(at));
  const acts = $derived(isOwn && at === current.number && !isPassed);
  const news = $derived(
    step && [step.state, step.hints.length, step.solution.length, step.remark?.en, !step.damage].join(),
  );
  let sheet: HTMLElement;
  void courses.need();

  async function ask(action: StepRequest['action'], option = 0): Promise<void> {
    await attempt(api.step({ action, number: current.number, option }));
    if (!settings.phone) shells.current?.focus();
  }

  let seen = -1;
  $effect(() => {
    void news;
    if (seen === at)
      void tick().then(() => [...sheet.querySelectorAll('[data-newest]')].at(-1)?.scrollIntoView({ block: 'nearest' }));
    else sheet.scrollTo(0, 0);
    seen = at;
  });
  $effect(() => {
    const { chosen = null, right = null } = current.prediction ?? {};
    if (isOwn && right !== null && right !== chosen) untrack(() => learner.miss(record.exercise, current.step, right));
  });
  $effect(() => void (isOwn && isPassed && untrack(() => learner.finish([record.exercise]))));
  $effect(() => void (isOwn && place?.next && reached >= record.steps - 1 && attempts.prepare(place.next.id)));
</script>

<header class="grid gap-4 one-column pad-8-16 line-bottom rigid">
  <div class="aligned between gap-8">
    <h2 class="text-20 keep-words min-w-0">{place ? `${place.number}. ` : ''}{localize(record.title)}</h2>
    <a
      class="link touch inline-aligned nowrap rigid"
      href={place ? '#/course' : '#/exercises'}
      data-testid="course-map"
    >
      {t(place ? 'course.map' : 'exercise.all')}
    </a>
  </div>
  <div
    class="aligned gap-4"
    role="progressbar"
    aria-label={t('course.steps')}
    aria-valuemin={0}
    aria-valuemax={record.steps}
    aria-valuenow={reached}
  >
    {#each [...Array(record.steps).keys()] as index (index)}<i
        class={['grow rounded', { reached: index <= reached, read: index === at }]}
      ></i>{/each}
    <span class="muted rigid" hidden={settings.phone}>{Math.min(at + 1, record.steps)}/{record.steps}</span>
  </div>
</header>
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<article
  class="grid grow min-h-0 content-start gap-16 one-column pad-16 scroll"
  tabindex="0"
  aria-label={t('course.text')}
  data-testid="chapter"
  data-step={step?.step ?? 'end'}
  data-state={step?.state ?? 'end'}
  bind:this={sheet}
>
  {#if step}
    <Step {step} onpredict={acts ? (option) => ask('predict', option) : undefined} />
    {#if acts && !step.damage}
      <p>
        <button
          class="link touch"
          disabled={exercise.moving}
          data-testid="step-restart"
          onclick={() => attempts.repeatFrom(record.exercise, current.began_ns)}
        >
          {t(exercise.moving ? 'course.returning' : 'course.repeat')}
        </button>
      </p>
    {/if}
  {:else if record.debrief}
    <p class="tinted rounded aligned gap-8 pad-8-12" style:--hue="var(--ok)" role="status">
      <Icon name="tick" size={1.5} tone="ok" /><b class="text-20">{t('course.finished')}</b>
    </p>
    <Paragraphs text={record.debrief.text} />
    {#if isOwn}<Review />{/if}
    {#if place && !place.next}<AfterCourse />{/if}
  {/if}
</article>
{#if isOwn && current.damage && !isPassed}<div class="pad-8 rigid">
    <Damage chapter={record.exercise} step={current} />
  </div>{/if}
<footer class="flex gap-8 pad-6-8 line-top rigid">
  <button
    class="button"
    disabled={at === 0}
    aria-label={t('course.back')}
    title={t('course.back')}
    data-testid="step-back"
    onclick={() => (at -= 1)}
  >
    <Icon name="chevron" turn={90} />
  </button>
  {#if acts && current.has_hint}
    <button
      class="button"
      data-testid="next-hint"
      onmousedown={(event) => event.preventDefault()}
      onclick={() => ask('hint')}
    >
      <Icon name="hint" tone="brass" />{t(current.next_hint_solves ? 'exercise.showSolution' : 'course.hint')}
    </button>
  {/if}
  {#if step}
    <button
      class={['button push-end next', { primary: !current.damage && !current.is_checking }]}
      disabled={at === reached && (!acts || (step.state !== 'done' && !step.may_skip) || exercise.moving)}
      data-testid="step-next"
      onclick={() => (at < reached ? (at += 1) : ask('next'))}
    >
      {t(at === reached && step.may_skip ? 'course.anyway' : 'course.next')}
    </button>
  {:else if place?.next && isOwn}
    {const { id, title } = $derived(place.next)}
    <button class="button primary grow min-w-0" data-testid="next-chapter" onclick={() => attempts.show(id)}>
      {t('course.nextChapter')}<span class="clip weight-400">{localize(title)}</span>
    </button>
  {/if}
</footer>

<style>
  i {
    height: 0.4rem;
    background: var(--line);
  }

  .reached {
    background: color-mix(in srgb, var(--brass) 55%, var(--line));
  }

  .read {
    background: var(--brass);
  }

  article {
    outline-offset: calc(-1 * var(--space-4));
    scroll-padding: var(--space-16);
  }

  .next {
    min-width: 8rem;
  }
</style>
