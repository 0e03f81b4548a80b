<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { memberHost } from '../../parts/names';
  import { settings } from '../../settings/settings.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { Member } from './raft';

  /** The votes for `candidate` so far, or those that elected it. */
  const { candidate, members }: { candidate: Member; members: Member[] } = $props();
  const counting = $derived(candidate.raft.counting!);
  const votes = $derived(candidate.raft.ballots);
  const granted = $derived(Object.values(votes).filter((vote) => vote === 'granted').length);
  const won = $derived(candidate.raft.role === 'leader');
  const title = $derived(won ? 'raft.elected' : counting.pre ? 'raft.asksPre' : 'raft.asks');

  function reason(voter: string): string {
    if (voter === candidate.raft.member) return t('raft.ownVote');
    const vote = votes[voter];
    const cast = members.find((member) => member.raft.member === voter)?.raft.cast;
    const fits = cast && cast.candidate === candidate.raft.member && cast.term === counting.term && cast.pre === counting.pre;
    if (fits && vote === 'waiting' && cast.granted && won) return t('raft.vote.late');
    if (fits && (vote !== 'waiting' || !cast.granted)) return localize(cast.reason);
    return vote === 'waiting' ? t(won ? 'raft.vote.notCounted' : 'raft.vote.waiting') : '';
  }
</script>

<section class="card keep-words" aria-label={t(title, { member: memberHost(candidate.raft.member), term: counting.term })} data-testid="votes" data-pre={counting.pre} data-outcome={counting.outcome}>
  <h3 class="below-8">{t(title, { member: memberHost(candidate.raft.member), term: counting.term })}</h3>
  <div class="bar aligned gap-4 below-8" role="img" aria-label={t('raft.votesOf', { have: granted, need: counting.needed })}>
    {#each { length: members.length } as _, i (i)}
      <i class={['rounded-small', { full: i < granted }]}></i>
      {#if i + 1 === counting.needed}<b class="rounded-small"></b>{/if}
    {/each}
    <span class="muted">{t('raft.votesOf', { have: granted, need: counting.needed })}</span>
  </div>
  <ul>
    {#each Object.entries(votes) as [voter, vote] (voter)}
      <li class={vote}>
        <Icon name={vote === 'granted' ? 'tick' : vote === 'refused' ? 'cross' : 'dots'} size={1.05} tone={vote === 'granted' ? 'ok' : vote === 'refused' ? 'red-ink' : 'muted'} />
        <span class="weight-650">{memberHost(voter)}</span>
        <span class="why muted">{reason(voter)}</span>
      </li>
    {/each}
  </ul>
</section>

<style>
  i {
    width: 1.3rem;
    height: 0.7rem;
    border: var(--stroke) solid var(--line-strong);
  }

  .full {
    border-color: var(--ok);
    background: var(--ok);
  }

  b {
    width: 0.2rem;
    height: 1.3rem;
    background: var(--brass);
  }

  .bar span {
    margin-left: var(--space-8);
  }

  li {
    display: grid;
    grid-template-columns: auto 3.6rem minmax(0, 1fr);
    gap: var(--space-8);
    align-items: baseline;
    padding: var(--space-2) 0;
  }

  li :global(svg) {
    align-self: start;
    margin-top: var(--space-2);
  }
</style>
