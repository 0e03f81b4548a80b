<script lang="ts">
  import { memberHost } from '../../parts/names';
  import { settings } from '../../settings/settings.svelte';
  import { termInk, termShade } from '../../pictures/stage/strip';
  import { t } from '../../text/index.svelte';
  import { gridColumns, leaderOf, type LogCell, measureOf, type Member, rowOf } from './raft';

  /** Each member's state, and all logs side by side. */
  const { members }: { members: Member[] } = $props();
  const BELIEFS = 27.5;
  const PEER = 11;
  let width = $state(1000);
  const rems = $derived(width / settings.rem - 2.4);
  const leader = $derived(leaderOf(members));
  /** The leader's progress for each member has its own column if there is room. */
  const roomy = $derived(rems > 82);
  const columns = $derived(gridColumns(members, Math.max(5, Math.min(24, Math.floor((rems - BELIEFS - (roomy ? PEER : 0)) / 2.9)))));
  const measure = $derived(measureOf(members));
  const newest = $derived(measure?.raft.log.at(-1));
  let looked = $state.raw<LogCell | null>(null);

  const peerOf = (member: Member) => leader?.raft.peers.find((peer) => peer.member === member.raft.member);
  const entry = (cell: { index: number; term: number; text: string }) => t('raft.entry', { index: cell.index, term: cell.term, text: cell.text || t('raft.noop') });

  function about(cell: LogCell): string | undefined {
    if (cell.state === 'none') return undefined;
    if (cell.state === 'missing') return t('raft.missing', { index: cell.index });
    return cell.conflict ? `${entry(cell)} · ${t('raft.conflict')}` : entry(cell);
  }
</script>

<section class="card" bind:clientWidth={width} aria-label={t('raft.log')} data-testid="log-grid">
  <div class="flex items-baseline gap-16">
    <h3 class="rigid">{t('raft.log')}</h3>
    <p class="clip grow muted">
      {#if looked}{about(looked)}{:else if newest}{t('raft.newest')} {entry(newest)}{/if}
    </p>
  </div>
  <div class={['parts grid items-center gap-4', { roomy, many: members.length > 5 }]} style:--columns={columns.length} role="table" aria-label={t('raft.log')}>
    <div class="row" role="row">
      {#each ['member', 'term', 'believes', 'vote', 'commit', 'applied'] as const as name (name)}
        <span class="muted nowrap" role="columnheader">{t(`raft.column.${name}`)}</span>
      {/each}
      {#if roomy}<span class="muted nowrap" role="columnheader">{t('raft.column.peer')}</span>{/if}
      {#each columns as index (index)}<span class="mono tight muted nowrap text-center" role="columnheader">{index}</span>{/each}
    </div>
    {#each members as member (member.raft.id)}
      {const raft = $derived(member.raft)}
      {const peer = $derived(peerOf(member))}
      <div class={['row', { down: !member.up }]} role="row" data-testid="log-{raft.member}">
        <span class={['weight-650', { 'text-red': !member.up }]} role="rowheader">{memberHost(raft.member)}</span>
        <span class="mono" role="cell">{raft.term}</span>
        <span role="cell" class={{ 'text-brass': raft.leader !== null && raft.leader === leader?.raft.member }}>{raft.leader ? memberHost(raft.leader) : t('raft.noLeader')}</span>
        <span role="cell">{raft.vote ? memberHost(raft.vote) : t('raft.noVote')}</span>
        <span class="mono" role="cell">{raft.commit}</span>
        <span class="mono" role="cell">{raft.applied}</span>
        {#if roomy}
          <span class="clip" role="cell" title={peer ? t('raft.peerMore', { match: peer.match, next: peer.next }) : undefined}>
            {#if peer}{t('raft.match', { match: peer.match })} <span class="muted">{t(`raft.peer.${peer.state}`)}</span>{/if}
          </span>
        {/if}
        {#each rowOf(raft, columns, measure?.raft ?? null) as cell (cell.index)}
          <!-- svelte-ignore a11y_interactive_supports_focus -->
          <span
            class={['cell log-cell', cell.state, 'centered mono weight-600', { conflict: cell.conflict, edge: cell.index === raft.commit, unapplied: cell.state === 'committed' && !cell.applied, match: peer?.match === cell.index }]}
            role="cell"
            style:--shade={termShade(cell.term)}
            style:--ink-on={termInk(cell.term)}
            title={about(cell)}
            data-state={cell.conflict ? 'conflict' : cell.state}
            onpointerenter={() => (looked = cell.state === 'none' ? null : cell)}
            onpointerleave={() => (looked = null)}
          >{cell.term > 0 ? cell.term : cell.state === 'committed' ? '·' : ''}</span>
        {/each}
      </div>
    {/each}
  </div>
</section>

<style>
  .parts {
    grid-template-columns: 5.5rem 3rem 4.8rem 5.2rem 4rem 4rem repeat(var(--columns), minmax(0, 1fr));
  }

  .many {
    --cell: 1.6rem;
  }

  .roomy {
    grid-template-columns: 5.5rem 3rem 4.8rem 5.2rem 4rem 4rem 11rem repeat(var(--columns), minmax(0, 1fr));
  }

  .row {
    display: contents;
  }

  .down > span:not(:first-child, .cell) {
    font-style: italic;
  }

  .cell {
    height: var(--cell, 1.85rem);
  }

  .unapplied {
    background: color-mix(in srgb, var(--shade) 22%, transparent);
    color: var(--ink);
  }

  .none {
    border-color: transparent;
    background: none;
  }
</style>
