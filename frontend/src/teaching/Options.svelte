<script lang="ts">
  /** The options of a question: to vote on, then with the votes of each round, then with the run's answer. */
  import { untrack } from 'svelte';
  import { access } from '../state/access.svelte';
  import Icon from '../parts/Icon.svelte';
  import { presentation } from '../settings/presentation.svelte';
  import { store } from '../state/store.svelte';
  import { localize, t } from '../text/index.svelte';
  import type { QuestionView } from '../wire';
  import { teaching } from '../actions/teaching.svelte';
  import { letterOf, ownVote } from './votes.svelte';

  /** `isAnswered`: the picture shows the outcome by now. */
  const { question, isAnswered, alone }: { question: QuestionView; isAnswered: boolean; alone: boolean } = $props();
  const votes = $derived(alone || !teaching.leads);
  const own = $derived(!votes ? null : teaching.own ? (teaching.own.ownVote ?? null) : ownVote.of(question));
  const totals = $derived(question.options[0]!.votes.map((_, round) => question.options.reduce((sum, option) => sum + option.votes[round]!, 0)));
  const moment = $derived(`${question.id} ${question.round} ${question.phase} ${store.connection} ${access.view.student_id}`);
  const load = () => void (votes && !teaching.own && untrack(() => ownVote.load()));
  $effect(() => void (moment && load()));

  async function vote(option: number): Promise<void> {
    await (teaching.own ? teaching.own.send({ action: 'vote', number: option }) : ownVote.cast(question, option));
    if (!alone || own !== option) return;
    if (!teaching.playing?.waits) await teaching.send('seek');
    await teaching.send('next');
  }
</script>

<!-- The student may have voted on another device. -->
<svelte:window onfocus={load} />

<ol class="grid gap-8" data-testid="options" data-phase={question.phase} data-keeps-following>
  {#each question.options as option, index (index)}
    {const right = $derived(isAnswered ? option.right : null)}
    <li class={['relative column gap-4 rounded-card tinted pad-6-8', { own: own === index }]} style:--hue="var(--{right ? 'ok' : right === false ? 'line-strong' : own === index ? 'brass' : 'blue'})" data-testid="option-{index}" data-right={right} data-own={own === index}>
      <p class="aligned gap-8 weight-650 text-20 leading-tight">
        <b class={['letter centered rigid rounded', { 'on-brass': own === index }]}>{letterOf(index)}</b>
        <span class="grow">{localize(option.text)}</span>
        {#if !alone && question.phase !== 'closed' && totals.length > 0}<span class="text-blue nowrap" title={t('teach.count', { count: option.votes.at(-1)! })}>{option.votes.join(' → ')}</span>{/if}
        {#if question.phase === 'playing' || question.phase === 'answered'}<span class={['flex', { unseen: right === null }]}><Icon name={right ? 'tick' : 'cross'} size={1.6} tone={right ? 'ok' : 'red-ink'} /><span class="sr">{t(right ? 'teach.right' : 'teach.wrong')}</span></span>{/if}
      </p>
      {#if !alone && question.phase === 'closed'}
        {#each option.votes as count, round (round)}
          <p class="aligned gap-8 leading-tight" data-testid="votes-{index}-{round}">
            {#if totals.length > 1}<span class="muted nowrap">{t('teach.round', { round: round + 1 })}</span>{/if}
            <span class="grow"><i class={['bar block rounded-small', { earlier: round < totals.length - 1 }]} style:width="{(100 * count) / Math.max(1, totals[round]!)}%"></i></span><b>{count}</b>
          </p>
        {/each}
      {/if}
      {#if option.why}<p class={['leading-tight', { unseen: !isAnswered }]}>{localize(option.why)}</p>{/if}
      {#if isAnswered && option.has_branch && teaching.leads && presentation.hasControls}
        <button class="button" data-stays data-testid="instead-{index}" onclick={() => teaching.send('branch', { number: index })}><Icon name="branch" size={1} />{t('teach.instead')}</button>
      {/if}
      {#if votes && question.phase === 'voting'}<button class="cover" aria-label="{letterOf(index)}: {localize(option.text)}" aria-pressed={own === index} data-testid="vote-{index}" onclick={() => vote(index)}></button>{/if}
    </li>
  {/each}
</ol>

<style>
  ol {
    grid-auto-flow: column;
    grid-auto-columns: 1fr;
  }

  :global([data-upright]) ol {
    grid-auto-flow: row;
  }

  /* Not centred: only wrong options keep room for a reason. */
  li > p:first-child {
    min-height: calc(3rem - 2 * var(--space-6));
  }

  /* The picture with the answer needs the room. */
  :global([data-upright]) ol:is([data-phase='playing'], [data-phase='answered']) {
    gap: var(--space-4);

    & li {
      gap: 0;
      padding-block: var(--space-4);
    }

    & li > p:first-child {
      min-height: 0;
      font-size: var(--text-16);
    }
  }

  .own {
    outline: var(--stroke-strong) solid var(--brass);
  }

  .letter {
    width: 1.7em;
    height: 1.7em;
  }

  .letter:not(.on-brass) {
    background: var(--chip);
  }

  .bar {
    height: 0.9em;
    background: var(--blue);
  }

  .earlier {
    background: var(--muted);
  }
</style>
