<!-- The text of an exercise: its task, goals and hints, and when it is solved the debrief. -->
<script lang="ts">
  import { teaching } from '../../actions/teaching.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { ExamView, ExerciseRecord } from '../../wire';
  import { attempts } from './attempts.svelte';
  import Debrief from './Debrief.svelte';
  import ExamClock from './ExamClock.svelte';
  import Goals from './Goals.svelte';
  import Hints from './Hints.svelte';
  import Marked from './Marked.svelte';
  import { plain } from './markup';
  import Paragraphs from './Paragraphs.svelte';
  import { byTopic, nextOf } from './progress';
  import StudentIdentity from './StudentIdentity.svelte';

  const {
    record,
    exam,
    isEnded,
    isOwn,
  }: { record: ExerciseRecord; exam: ExamView | undefined; isEnded: boolean; isOwn: boolean } = $props();
  const id = $derived(record.exercise);
  const cards = $derived(exam?.exercises ?? byTopic(attempts.list?.exercises ?? []).flatMap((group) => group.cards));
  const card = $derived(cards.find((each) => each.id === id));
  /** While a lesson is taught, the only way on is the exercise of its step. */
  const isTaught = $derived(!exam && teaching.playing?.is_over === false);
  const next = $derived(
    isTaught
      ? cards.find((each) => each.id === teaching.playing?.exercise && each.id !== id)
      : nextOf(cards, id, !exam),
  );
  const isPassed = $derived(record.state === 'passed');
  let sheet: HTMLElement;

  $effect(() => {
    void [id, isPassed];
    sheet.scrollTo(0, 0);
  });
  $effect(() => void (isPassed && isOwn && !isEnded && next && attempts.prepare(next.id)));
</script>

{#snippet all()}<a
    class="link touch inline-aligned"
    href={exam ? `#/exercises/${exam.id}` : '#/exercises'}
    data-testid="all-exercises"
  >
    {t(exam ? 'exam.tasks' : 'exercise.all')}
  </a>{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<article
  class="grid grow min-h-0 content-start gap-16 one-column pad-16 scroll"
  tabindex="0"
  aria-label={t('exercise.task')}
  bind:this={sheet}
>
  <header class="grid gap-4 one-column">
    <p class="aligned between gap-8 muted">
      {@render all()}
      {#if exam && !isEnded && !settings.phone}<ExamClock {exam} />{:else if card}<span>
          {t('exercise.facts', { level: card.level, minutes: card.minutes })}
        </span>{/if}
    </p>
    <h2><Marked text={record.title} /></h2>
  </header>
  {#if record.debrief && !exam}
    <Debrief {record} debrief={record.debrief} />
    <h3>{t('exercise.task')}</h3>
  {/if}
  <div class="grid gap-12 one-column" data-testid="task"><Paragraphs text={record.task} /></div>
  <Goals {record} />
  {#if record.state === 'working' && isOwn && !exam}<Hints {record} />{/if}
  {#if isOwn}<StudentIdentity />{/if}
</article>
{#if !isEnded && isPassed && isOwn && (next || !isTaught)}
  <p class="flex wrapping gap-6 pad-6-8 line-top on-bar rigid">
    {#if record.has_variants && !exam}<button
        class="button"
        disabled={exercise.moving}
        data-testid="another-variant"
        onclick={() => attempts.restart(id, 'vary')}
      >
        <Icon name="again" size={1.1} />{t('exercise.vary')}
      </button>{/if}
    {#if next}<button
        class="button primary grow next"
        data-testid="next-exercise"
        onclick={() => attempts.show(next.id)}
      >
        {t(exam ? 'exam.next' : 'exercise.next')}<span class="clip weight-400">{plain(localize(next.title))}</span><Icon
          name="step"
          fill
          size={1}
        />
      </button>
    {:else}<span class="grow text-center">{@render all()}</span>{/if}
  </p>
{/if}

<style>
  article {
    outline-offset: calc(-1 * var(--space-4));
  }

  .next {
    min-width: 12rem;
  }
</style>
