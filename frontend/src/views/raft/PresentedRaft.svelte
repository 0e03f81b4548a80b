<script lang="ts">
  /** Raft for the back row: the ring, the quorum, the end of each log, and what became of the last request. */
  import Icon from '../../parts/Icon.svelte';
  import { memberHost } from '../../parts/names';
  import { termShade } from '../../pictures/stage/strip';
  import { store, type Tables } from '../../state/store.svelte';
  import { localize, t } from '../../text/index.svelte';
  import { player } from '../../player/player.svelte';
  import MemberRing from './MemberRing.svelte';
  import { gridColumns, measureOf, type Member, rowOf } from './raft';
  import { StepStart } from './step.svelte';
  import { lastRequest } from './traces';

  const { members }: { members: Member[] } = $props();
  const ENTRIES_SHOWN = 6;
  const quorum = $derived(store.table('quorum').get('quorum'));
  const belonging = $derived(members.filter(({ raft }) => raft.standing !== 'outside'));
  const columns = $derived(gridColumns(belonging, ENTRIES_SHOWN));
  const measure = $derived(measureOf(belonging)?.raft ?? null);
  const only = $derived(player.focus?.marks.includes('part:only') ?? false);
  const start = new StepStart();
  const requestIn = (tables?: Tables) => (start.ns === null || !tables ? null : lastRequest(tables.table('hop').values(), start.ns));
  const now = $derived(requestIn(store));
  /** One that is still to come has its room already. */
  const last = $derived(now ?? requestIn(store.stepTables.at(-1)));
</script>

<section class={['raft grid h-full gap-16 pad-16', { only }]} aria-label={t('view.raft')} data-testid="raft-view" data-presented>
  <MemberRing {members} large sinceNs={start.ns} />
  <div class="side grid gap-12">
    {#if quorum}
      {const hue = $derived(quorum.together < quorum.needed ? 'red-ink' : quorum.state === 'held' ? 'ok' : 'amber')}
      <div class="grid gap-6 rounded-card tinted pad-8-16" style:--hue="var(--{hue})" data-testid="quorum" data-state={quorum.state}>
        <p class="aligned between gap-12 nowrap">
          <b class="count hue">{t('raft.shown.count', { have: quorum.together, all: quorum.voters.length })}</b>
          <span class="text-20">{t('raft.shown.needed', { need: quorum.needed })}</span>
        </p>
        <div class="seats flex gap-6">
          {#each quorum.voters as voter, index (voter.member)}
            <i class={['seat centered grow rounded-small', { taken: index < quorum.together, majority: index === quorum.needed - 1 }]}>
              <Icon name={index < quorum.together ? 'tick' : 'cross'} size={1.3} />
            </i>
          {/each}
        </div>
        <p class="weight-650 text-20 text-{quorum.state === 'held' ? 'ok' : quorum.state === 'lost' ? 'red' : 'amber'}">{t(`raft.shown.${quorum.state}`)}</p>
      </div>
    {/if}
    <div class="logs grid items-center gap-4 text-18" style:--columns={columns.length} role="img" aria-label={t('raft.log')}>
      <span class="all muted">{t('raft.shown.logs')}</span>
      {#each belonging as { raft, up } (raft.id)}
        {const behind = $derived((measure?.last_index ?? 0) - raft.last_index)}
        <span class={['name nowrap weight-600', { 'text-red': !up }]}>{memberHost(raft.member)}</span>
        {#if behind >= columns.length}
          <span class="behind log-cell missing text-center nowrap"><b class="text-amber weight-600">{t('raft.shown.behind', { count: behind })}</b></span>
        {:else}
          {#each rowOf(raft, columns, measure) as cell (cell.index)}
            <i class={['log-cell', cell.state, { conflict: cell.conflict }]} style:--shade={termShade(cell.term)} data-state={cell.state}></i>
          {/each}
        {/if}
      {/each}
    </div>
    {#if last}
      {const failed = $derived(last.answer?.failed ?? last.request.failed)}
      <div class={['grid rounded-card tinted pad-8-16', { unseen: !now }]} style:--hue="var(--{failed ? 'red-ink' : last.answer ? 'ok' : 'amber'})" data-testid={now && 'raft-request'}>
        <span class="aligned gap-6 text-18"><Icon name="person" size={1.3} />{localize(last.request.label)}</span>
        <b class="hue aligned gap-6 text-24 leading-tight"><Icon name={failed ? 'cross' : last.answer ? 'tick' : 'dots'} size={1.5} />{last.answer ? localize(last.answer.label) : t(failed ? 'raft.trace.lost' : 'raft.shown.waits')}</b>
      </div>
    {/if}
  </div>
</section>

<style>
  .raft {
    grid-template: minmax(0, 1fr) / minmax(0, 1fr) 19rem;
  }

  .side {
    align-content: safe center;
  }

  .raft.only {
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }

  .only .side {
    display: none;
  }

  .count {
    font-size: var(--text-32);
  }

  .seat {
    position: relative;
    height: 2em;
    border: var(--stroke) dashed var(--red);
    color: var(--red-ink);
  }

  .taken {
    border: 0;
    background: var(--ok);
    color: var(--ground);
  }

  /* A majority reaches this line. */
  .majority::after {
    content: '';
    position: absolute;
    inset: -0.4em -0.33em -0.4em auto;
    border-right: 0.24em solid var(--ink);
  }

  .logs {
    grid-template-columns: auto repeat(var(--columns), 1fr);
  }

  .all {
    grid-column: 1 / -1;
  }

  .name {
    padding-right: var(--space-8);
  }

  .log-cell {
    height: 1.6em;
  }

  .none {
    visibility: hidden;
  }

  .behind {
    grid-column: 2 / -1;
  }

  @media (orientation: portrait) {
    .raft {
      grid-template: minmax(20em, 1fr) auto / minmax(0, 1fr);
      overflow-y: auto;
    }
  }
</style>
