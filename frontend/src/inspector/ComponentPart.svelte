<script lang="ts">
  import { fullName, hostUp, memberName } from '../parts/names';
  import { route } from '../state/route.svelte';
  import { store } from '../state/store.svelte';
  import { secondsText } from '../text/format';
  import { localize, t } from '../text/index.svelte';
  import Actions from './Actions.svelte';
  import IgnoredSettings from './IgnoredSettings.svelte';
  import Facts from '../parts/Facts.svelte';

  const { id }: { id: string } = $props();
  const record = $derived(store.table('component').get(id));
  const raft = $derived(store.table('raft').get(`raft/${id}`));
  const host = $derived(record ? store.table('host').get(`host/${record.host}`) : undefined);
  const state = $derived(record ? (hostUp(record.host) ? record.state : 'down') : 'down');
  const queue = $derived(store.table('queue').get(`queue/${id}`));
  const ELECTED = ['kube-scheduler', 'kube-controller-manager'];
  const why = $derived(
    record && ELECTED.includes(record.name)
      ? { address: `object:object/leases/kube-system/${record.name}`, state: [state, record.leader], brief: true }
      : undefined,
  );
</script>

{#if record}
  <section>
    <h3 data-testid="inspector-title">{fullName(id)}</h3>
    <p class="mono muted">{id}</p>
  </section>
  <Actions choice={{ kind: 'component', id }} {why} />
  <IgnoredSettings name={record.name} names={record.ignored} />
  <Facts>
    <dt>{t('inspect.state')}</dt>
    <dd data-testid="inspector-state" class={{ 'text-red': state !== 'running' }}>
      {t(`state.${state}`)}{#if state === 'running' && record.leader !== null}<span class="muted">{' · '}</span>{raft ? t(`raft.${raft.role}`) : t(record.leader ? 'state.leader' : 'state.standby')}{/if}
    </dd>
    <dt>{t('inspect.since')}</dt>
    <dd>{secondsText(store.second * 1e9 - record.since_ns)}</dd>
    {#if record.blocked && state === 'running'}<dt>{t('state.blocked')}</dt><dd data-testid="inspector-blocked">{localize(record.blocked)}</dd>{/if}
    {#if record.reason}<dt>{t('inspect.reason')}</dt><dd>{localize(record.reason)}</dd>{/if}
    <dt>{t('inspect.host')}</dt>
    <dd><button class="link mono" onclick={() => route.choose({ kind: 'host', id: record.host })}>{record.host}</button> <span class="mono muted">{host?.ip}</span></dd>
    {#if record.restarts > 0}<dt>{t('inspect.restarts')}</dt><dd>{record.restarts}</dd>{/if}
    {#if record.requests > 0}<dt>{t('inspect.requests')}</dt><dd class="mono">{record.requests}</dd>{/if}
    {#if raft}
      <dt>{t('raft.commit')}</dt><dd class="mono">{raft.commit} / {raft.last_index}</dd>
      <dt>{t('raft.believes')}</dt><dd>{raft.leader ? memberName(raft.leader) : t('raft.noLeader')}</dd>
      <dt>{t('raft.vote')}</dt><dd>{raft.vote ? memberName(raft.vote) : t('raft.noVote')}</dd>
    {/if}
    {#if queue}
      <dt>{t('sched.queues')}</dt>
      <dd>{t('sched.active')} {queue.counts[0]} · {t('sched.backoff')} {queue.counts[1]} · {t('sched.unschedulable')} {queue.counts[2]}</dd>
    {/if}
  </Facts>
  {#if raft}<button class="button" onclick={() => route.go('raft')}>{t('inspect.openRaft')}</button>{/if}
  {#if record.name === 'kube-scheduler'}<button class="button" onclick={() => route.go('scheduling')}>{t('inspect.openDecision')}</button>{/if}
{:else}
  <h3 class="mono">{id}</h3>
  <p class="muted">{t('inspect.gone')}</p>
{/if}
