<script lang="ts">
  import Meter from '../../../parts/Meter.svelte';
  import { fullName, hostUp, memberName } from '../../../parts/names';
  import { route } from '../../../state/route.svelte';
  import { store } from '../../../state/store.svelte';
  import { secondsText } from '../../../text/format';
  import { t } from '../../../text/index.svelte';
  import { lastIndexOf, stripOf, termInk, termShade } from '../strip';
  import { chooseEvent, chooseKey } from './goto';
  import { Items } from './items';
  import { branches } from './keyspace';
  import Section from './Section.svelte';

  const COLUMNS = 20;
  const { id }: { id: string } = $props();
  const raft = $derived(store.table('raft').get(`raft/${id}`));
  const running = $derived(store.table('component').get(id)?.state === 'running' && hostUp(id.split('/')[0]!));
  const items = $derived(new Items(store.table('interior').values(), id));
  const database = $derived(items.one('store'));
  const tree = $derived(branches(items.parts('keys')));
  const most = $derived(Math.max(1, ...tree.map((branch) => branch.total)));
  const writes = $derived(items.one('writes')?.writes ?? []);
  const clients = $derived(items.one('etcd-clients'));
  const cells = $derived(raft ? stripOf(raft, lastIndexOf(store.table('raft').values()), COLUMNS) : []);
  const ago = (ns: number) => t('node.ago', { time: secondsText(store.second * 1e9 - ns) });
</script>

{#if raft}
  <div class="stacked">
    {#each database?.alarms ?? [] as { alarm, member } (`${alarm} ${member}`)}
      <p class="notice red" role="status">{t(alarm === 'CORRUPT' ? 'inside.alarm.corrupt' : 'inside.alarm.noSpace', { member: memberName(member) })}</p>
    {/each}
    <Section title={t('inside.raftLog')} hue="violet" note={t('inside.raftNote', { first: raft.first_index, last: raft.last_index })}>
      <div class="toolbar">
        {#if running}<span>{t(`raft.${raft.role}`)}</span>{/if}
        <span>{t('raft.term', { term: raft.term })}</span>
        {#if running}<span>{t('raft.believes')} <b>{raft.leader ? memberName(raft.leader) : t('raft.noLeader')}</b></span>{/if}
        <span>{t('raft.commit')} <b class="mono">{raft.commit}</b></span>
        <span>{t('inside.applied')} <b class="mono">{raft.applied}</b></span>
        <button class="link" onclick={() => route.go('raft')}>{t('inspect.openRaft')}</button>
      </div>
      <ol class="log grid gap-4" aria-label={t('inside.raftLog')}>
        {#each cells as cell (cell.index)}
          <li class="relative" style:--shade={termShade(cell.term)} style:--ink-on={termInk(cell.term)} title={cell.text}>
            <span class={['log-cell', cell.state, 'grid leading-tight tight overflow-hidden justify-center pad-4-0', { commit: cell.index === raft.commit }]}><span class="mono">{cell.index}</span>{#if cell.term > 0}<span>{t('inside.termShort', { term: cell.term })}</span>{/if}</span>
            <span class="sr">{t(`inside.entry.${cell.state}`)}</span>
            {#if cell.index === raft.commit || cell.index === raft.applied}
              <span class={['flag nowrap weight-650 absolute', { applied: cell.index !== raft.commit }]}>{[cell.index === raft.commit && t('raft.commit'), cell.index === raft.applied && t('inside.applied')].filter(Boolean).join(' · ')}</span>
            {/if}
          </li>
        {/each}
      </ol>
      <p class="muted">{t('inside.logLegend')}</p>
    </Section>

    <div class="parts grid items-start gap-16">
      <Section title={t('inside.keySpace')} hue="green" note={database ? t('inside.keySpaceNote', { keys: database.keys, revision: database.revision }) : ''}>
        <p class="mono muted">{'/registry'}</p>
        <ul class="tree">
          {#each tree as branch (branch.prefix)}
            <li class="grid items-center">
              <span class="mono clip" title={branch.prefix}>{branch.name}</span>
              <Meter share={branch.total / most} hue="green" />
              <b class="mono text-end">{branch.total}</b>
              {#if branch.leaves.length > 1}<span class="leaves muted flex wrapping full-row gap-0-16">{#each branch.leaves as leaf (leaf.namespace)}<span><span class="mono">{leaf.namespace}</span> {leaf.count}</span>{/each}</span>{/if}
            </li>
          {/each}
        </ul>
      </Section>
      <div class="stacked">
        <Section title={t('inside.lastWrites')} hue="green">
          <ol class="writes">
            {#each writes as write (`${write.revision} ${write.key}`)}
              <li class="grid items-baseline gap-12 pad-4-0">
                <button class="link mono" onclick={() => chooseEvent(write.event)} title={t('inside.openEvent')}>{write.revision}</button>
                <span class="weight-600 text-{write.change === 'create' ? 'ok' : write.change === 'delete' ? 'red' : 'amber'}">{t(`inside.change.${write.change}`)}</span>
                <button class="link mono break-anywhere" onclick={() => chooseKey(write.key, write.event)}>{write.key.replace(/^\/registry\//, '')}</button>
                <span class="muted">{ago(write.t_ns)}</span>
              </li>
            {:else}<li class="muted grid items-baseline gap-12 pad-4-0">{t('inside.none')}</li>{/each}
          </ol>
        </Section>
        <Section title={t('inside.watches')} hue="teal" note={clients?.watches.length ?? 0}>
          <ul class="lines">
            {#each clients?.watches ?? [] as watch (`${watch.peer} ${watch.open_ns}`)}
              <li class="grid items-baseline gap-12 pad-4-0"><button class="link" onclick={() => route.choose({ kind: 'component', id: watch.peer })}>{fullName(watch.peer)}</button><span class="mono">{watch.key}</span><span class="muted">{ago(watch.open_ns)}</span></li>
            {:else}<li class="muted grid items-baseline gap-12 pad-4-0">{t('inside.none')}</li>{/each}
          </ul>
        </Section>
        <Section title={t('inside.leases')} hue="green" note={clients?.leases.length ?? 0}>
          <ul class="lines">
            {#each clients?.leases ?? [] as lease (lease.lease)}
              <li class="grid items-baseline gap-12 pad-4-0"><span class="mono clip">{lease.lease}</span><span>{t('inside.ttl', { time: secondsText(lease.ttl_s * 1e9) })}</span><span class="muted">{ago(lease.granted_ns)}</span></li>
            {:else}<li class="muted grid items-baseline gap-12 pad-4-0">{t('inside.none')}</li>{/each}
          </ul>
        </Section>
      </div>
    </div>
    {#if database && database.compacted > 0}<p class="muted">{t('inside.compacted', { revision: database.compacted })}</p>{/if}
  </div>
{/if}

<style>
  .parts {
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.15fr);
  }

  @container inside (max-width: 60rem) {
    .log li:nth-child(-n + 6) {
      display: none;
    }
  }

  .log {
    grid-auto-flow: column;
    grid-auto-columns: minmax(0, 1fr);
    padding-bottom: var(--space-24);
  }

  .commit {
    outline: var(--stroke-strong) solid var(--ink);
  }

  .flag {
    top: 100%;
    right: 0;
    padding-top: var(--space-2);
  }

  .applied {
    color: var(--green);
  }

  .tree li {
    grid-template-columns: minmax(0, 12rem) minmax(2rem, 1fr) 2.5rem;
    gap: 0 var(--space-12);
    padding: var(--space-4) 0 var(--space-4) var(--space-12);
    border-left: var(--stroke) solid var(--line-strong);
  }

  .leaves {
    padding-left: var(--space-16);
  }

  .writes li {
    grid-template-columns: 3.5rem auto minmax(0, 1fr) auto;
  }

  .lines li {
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr) auto;
  }

  .toolbar {
    gap: var(--space-4) var(--space-24);
  }
</style>
