<!-- The predictions that were wrong in earlier chapters, one at a time and the latest first. -->
<script lang="ts">
  import { t } from '../../text/index.svelte';
  import Choices from './Choices.svelte';
  import { courses } from './courses.svelte';
  import { learner } from './learner.svelte';
  import { dueIn, isSame, type Missed } from './progress';

  const MOST = 3;
  const nowMs = Date.now();
  let answers = $state.raw<{ missed: Missed; chosen: number }[]>([]);
  /** How many of the answers the student has left behind. */
  let left = $state(0);
  const questionOf = ({ chapter, step, right }: Missed) =>
    courses.placeOf(chapter)?.chapter.questions.find((each) => each.step === step && right < each.options.length);
  const isOver = $derived(
    courses.list.every(({ chapters }) => chapters.every(({ id }) => learner.progress.done.includes(id))),
  );
  const due = $derived(
    dueIn(learner.progress, nowMs, isOver)
      .filter((each) => questionOf(each) && !answers.some(({ missed }) => isSame(missed, each)))
      .reverse()
      .slice(0, MOST - answers.length),
  );
  const missed = $derived(answers[left]?.missed ?? due[0]);
  const question = $derived(missed && questionOf(missed));
  const chosen = $derived(answers[left]?.chosen ?? null);

  function choose(of: Missed, option: number): void {
    answers = [...answers, { missed: of, chosen: option }];
    learner.review(of, option === of.right);
  }
</script>

{#if missed && question}
  <section class="tinted rounded grid gap-8 one-column pad-16" style:--hue="var(--violet)" data-testid="review">
    <h3>{t('course.review', { number: left + 1, count: answers.length + due.length })}</h3>
    <Choices
      question={{
        ask: question.ask,
        options: question.options.map(({ text }) => text),
        chosen,
        right: chosen === null ? null : missed.right,
        why: question.options[chosen ?? 0]!.why,
      }}
      onchoose={(option) => choose(missed, option)}
    />
    {#if chosen !== null}<p>
        <button class="button" data-testid="review-next" onclick={() => (left += 1)}>
          {t(due.length > 0 ? 'course.next' : 'share.close')}
        </button>
      </p>{/if}
  </section>
{/if}
