<script lang="ts">
  import { access } from '../../state/access.svelte';
  import { bandsOf, firstLeaderOf } from '../../model/bands';
  import Icon from '../../parts/Icon.svelte';
  import { subjectName } from '../../parts/names';
  import { attempt } from '../../actions/actions';
  import { branchName, fork } from '../../actions/branches';
  import { currentBranch } from '../../state/currentBranch.svelte';
  import { store } from '../../state/store.svelte';
  import { clockText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import type { AnyRecord, Mark, RecordType } from '../../wire';
  import { compare, GROUPS, type Say } from './compare';
  import BranchTimeline from './BranchTimeline.svelte';
  import MiniStage from './MiniStage.svelte';
  import { Other } from './other.svelte';

  const LOOK_MS = 400;
  let wanted = $state<string | null>(null);
  let everything = $state(false);
  const others = $derived(access.branches.filter((branch) => branch.id !== currentBranch.id && branch.state === 'ready'));
  const making = $derived(store.branches.find((branch) => branch.state === 'making'));
  const current = $derived(store.branches.find((branch) => branch.id === currentBranch.id));
  const parent = $derived(others.find((branch) => branch.id === current?.parent) ?? others[0]);
  const chosen = $derived(others.find((branch) => branch.id === wanted) ?? parent);
  const chosenId = $derived(chosen?.id);
  let other = $state.raw<Other>();

  $effect(() => {
    const made = chosenId === undefined ? undefined : new Other(chosenId);
    other = made;
    if (!made) return;
    const look = () => void made.look(store.playback.displayNs);
    look();
    const timer = setInterval(look, LOOK_MS);
    return () => clearInterval(timer);
  });

  const say: Say = {
    host: (up) => t(up ? 'state.up' : 'state.down'),
    component: (state, leads) => (leads ? `${t(`state.${state}` as 'state.running')}, ${t('compare.leads')}` : t(`state.${state}` as 'state.running')),
    raft: (role, term) => `${t(`raft.${role}` as 'raft.leader')}, ${t('raft.term', { term })}`,
    node: (ready, pods) => t('compare.node', { ready: t(ready === 'True' ? 'node.ready' : 'node.notReady'), pods }),
    pod: (pod) => (pod.node ? t('compare.pod', { status: pod.status, node: pod.node }) : t('compare.podWaiting', { status: pod.status })),
  };
  const TYPES: RecordType[] = ['host', 'component', 'raft', 'node', 'pod', 'object'];
  const left = $derived.by(() => {
    const found: AnyRecord[] = [];
    for (const type of TYPES) for (const record of store.table(type).values()) found.push(record);
    return found;
  });
  const rows = $derived(other ? compare(left, other.records, say) : []);
  const forkNs = $derived(chosen && chosen.parent === currentBranch.id ? chosen.forked_ns : current?.parent === chosen?.id ? (current?.forked_ns ?? null) : null);
  const endNs = $derived(Math.max(store.endNs, other?.ns ?? 0));
  const fromNs = $derived(Math.max(store.horizonNs, Math.min(forkNs ?? endNs, endNs) - 60e9));
  const otherBands = $derived.by(() => {
    if (!other) return [];
    const { marks, records, ns } = other;
    return bandsOf(marks, Math.max(ns, marks.at(-1)?.t_ns ?? 0), firstLeaderOf(records, marks, ns));
  });
  const sides = $derived([
    { id: 'left', name: current ? branchName(current) : '', marks: store.marks as readonly Mark[], bands: store.bands, records: left, ns: store.ns },
    { id: 'right', name: chosen ? branchName(chosen) : '', marks: other?.marks ?? [], bands: otherBands, records: other?.records ?? [], ns: other?.ns ?? 0 },
  ]);
</script>

<section class="view scroll column h-full gap-24 page" data-testid="compare-view">
  <header class="flex wrapping items-baseline gap-12 between">
    <h2>{t('compare.title')} <span class="mono muted">{clockText(store.second * 1e9).slice(0, 8)}</span></h2>
    {#if others.length > 1}
      <label>
        <span class="muted">{t('compare.with')}</span>
        <select value={chosen?.id} onchange={(event) => (wanted = event.currentTarget.value)}>
          {#each others as branch (branch.id)}<option value={branch.id}>{branchName(branch)}</option>{/each}
        </select>
      </label>
    {/if}
  </header>
  {#if !other}
    <div class="none grid grow keep-words text-center gap-16 justify-center leading-wide">
      <p class="muted">{t('compare.none')}</p>
      <button class="button primary" title={t('branch.hereHint')} disabled={making !== undefined} data-need="branch" data-testid="compare-branch" onclick={() => attempt(fork(store.ns))}>
        <Icon name="branch" />{making ? t('branch.making', { percent: Math.round(100 * making.progress) }) : t('branch.here')}
      </button>
    </div>
  {:else}
    <div class="grid gap-24 two-columns">
      {#each sides as side (side.id)}
        <article class="min-w-0">
          <h3 class="flex wrapping items-baseline gap-12 below-8">
            {side.name}
            {#if side.id === 'left'}<span class="tag brass">{t('compare.left')}</span>
            {:else if other.ns > 0 && other.ns < store.ns - 1e9}<span class="muted weight-400 text-16">{t('compare.behind', { time: clockText(other.ns).slice(0, 8) })}</span>{/if}
          </h3>
          <BranchTimeline
            label={t('compare.line', { name: side.name })}
            bands={side.bands}
            marks={side.marks}
            window={{ fromNs, toNs: endNs }}
            {forkNs}
            nowNs={side.ns}
            say={(mark) => `${subjectName(mark.subject)} ${t(`mark.${mark.kind}`)}`}
          />
          <MiniStage records={side.records} label={side.name} />
        </article>
      {/each}
    </div>
    {#each GROUPS as group (group)}
      {const own = $derived(rows.filter((row) => row.group === group))}
      {const differing = $derived(own.filter((row) => row.differs))}
      {const shown = $derived(everything ? own : differing)}
      {#if own.length > 0}
        <div class="group">
          <h3 class="flex wrapping items-baseline gap-12 below-8">
            {t(`compare.group.${group}`)}
            <span class="muted weight-400 text-16">{t('compare.differ', { count: differing.length })} · {t('compare.same', { count: own.length - differing.length })}</span>
          </h3>
          {#if shown.length > 0}
            <table class="table" data-testid="compare-{group}">
              <thead class="sr"><tr><th>{t('compare.thing')}</th><th>{sides[0]?.name}</th><th>{sides[1]?.name}</th></tr></thead>
              <tbody>
                {#each shown as row (row.key)}
                  <tr class={{ differs: row.differs }}>
                    <th class="mono" scope="row">{row.name}</th>
                    <td class={{ absent: row.left === null }}>{row.left ?? t('compare.absent')}</td>
                    <td class={{ absent: row.right === null }}>{row.right ?? t('compare.absent')}</td>
                  </tr>
                {/each}
              </tbody>
            </table>
          {/if}
        </div>
      {/if}
    {/each}
    {#if rows.length > 0 && rows.every((row) => !row.differs)}<p class="muted">{t('compare.alike')}</p>{/if}
    <label class="check"><input type="checkbox" bind:checked={everything} />{t('compare.showSame')}</label>
  {/if}
</section>

<style>
  .none {
    place-content: center;
    max-width: 40rem;
    margin: 0 auto;
  }

  .differs th {
    border-left: var(--stroke-strong) solid var(--brass);
    font-weight: 600;
  }

  .differs td {
    font-weight: 600;
  }

  .absent {
    color: var(--muted);
    font-style: italic;
  }

  :global([data-upright]) .two-columns {
    grid-template-columns: minmax(0, 1fr);
  }
</style>
