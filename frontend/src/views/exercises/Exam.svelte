<!-- An exam: its rules before it begins, its clock and tasks while it runs, and its result. -->
<script lang="ts">
  import Dialog from '../../parts/Dialog.svelte';
  import Meter from '../../parts/Meter.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { ExamView } from '../../wire';
  import { attempts } from './attempts.svelte';
  import Cards from './Cards.svelte';
  import ExamClock from './ExamClock.svelte';
  import HandInDialog from './HandInDialog.svelte';
  import Marked from './Marked.svelte';
  import { byTopic, endingOf, percentOf, pointsOf } from './progress';

  const { exam }: { exam: ExamView } = $props();
  const total = $derived(pointsOf(exam.exercises));
  let ending = $state(false);
  let handingIn = $state(false);
  const LOAD_EVERY_MS = 3000;
  const runsOn = $derived(exam.runs_on);
  const waits = $derived(!exam.is_open && exam.left_s === null);

  $effect(() => {
    if (!runsOn && !waits) return;
    const timer = setInterval(() => attempts.refresh(), LOAD_EVERY_MS);
    return () => clearInterval(timer);
  });

  async function change(action: 'begin-exam' | 'end-exam'): Promise<void> {
    ending = false;
    attempts.leave();
    await attempts.changeExam(action, exam.id);
  }
</script>

<header class="aligned wrapping gap-16">
  <h2 class="grow">{localize(exam.title)}</h2>
  {#if exam.left_s}
    <ExamClock {exam} />
    <button class="button" data-testid="exam-end" onclick={() => (ending = true)}>{t('exam.end')}</button>
  {/if}
</header>
{#if exam.left_s === 0}
  <p class="notice brass text-18" role="status" data-testid="exam-ended"><b>{t(endingOf(exam))}</b> {t(runsOn ? 'exam.runsOn' : 'exam.noMoreWork')}</p>
  <section class="card grid gap-12 one-column" data-testid="exam-result">
    <h3 class="text-24">{t('exam.result', { ...total, percent: percentOf(total) })}</h3>
    {#if exam.pass_mark}{const passes = $derived(percentOf(total) >= exam.pass_mark)}<p class="text-20 weight-650 {passes ? 'text-ok' : 'text-red'}" data-testid="exam-verdict">{t(passes ? 'exam.passed' : 'exam.failed', { mark: exam.pass_mark })}</p>{/if}
    <Meter share={total.earned / Math.max(1, total.points)} hue="ok" />
    <table class="table">
      <thead><tr><th>{t('exercise.task')}</th><th>{t('exam.points')}</th></tr></thead>
      {#each byTopic(exam.exercises) as { topic, cards } (topic)}
        {const own = $derived(pointsOf(cards))}
        <tbody data-testid="domain-{topic}">
          <tr class="weight-650 text-brass"><td>{t(`exercise.topic.${topic}`)}</td><td class="nowrap">{own.earned}/{own.points} ({percentOf(own)} %)</td></tr>
          {#each cards as card (card.id)}<tr><td><Marked text={card.title} /></td><td class={['nowrap', { 'text-ok': card.state === 'passed' }]}>{card.earned}/{card.points}</td></tr>{/each}
        </tbody>
      {/each}
    </table>
    <p class="toolbar">
      <button class="button primary" data-testid="hand-in" onclick={() => (handingIn = true)}>{t('exercise.handIn')}</button>
      {#if exam.has_one_sitting}<span class="muted">{t('exam.once')}</span>
      {:else if exam.is_open}<button class="button" data-testid="exam-begin" onclick={() => change('begin-exam')}>{t('exam.again')}</button>{/if}
    </p>
  </section>
{:else}
  <p class="leading-wide text-18">{t('exam.facts', { count: exam.task_count, minutes: exam.minutes })}. {t('exam.rules')}{#if exam.pass_mark}{' '}{t('exam.mark', { mark: exam.pass_mark })}{/if}{#if exam.has_one_sitting}{' '}<b>{t('exam.once')}</b>{/if}</p>
  {#if exam.left_s}<Cards cards={exam.exercises} />
  {:else if waits}<p class="notice brass" role="status" data-testid="exam-not-open">{t('exam.notOpen')}</p>
  {:else}<p><button class="button primary" data-testid="exam-begin" onclick={() => change('begin-exam')}>{t('exam.begin')}</button></p>{/if}
{/if}

<Dialog bind:open={ending} title={t('exam.end')} width={30} testid="exam-end-dialog">
  <p class="above-6 leading-wide">{t('exam.endAsk')}</p>
  {#snippet actions()}
    <button class="button" onclick={() => (ending = false)}>{t('exercise.cancel')}</button>
    <button class="button primary" data-testid="exam-end-yes" onclick={() => change('end-exam')}>{t('exam.end')}</button>
  {/snippet}
</Dialog>
{#if handingIn}<HandInDialog exam={exam.id} bind:open={handingIn} />{/if}
