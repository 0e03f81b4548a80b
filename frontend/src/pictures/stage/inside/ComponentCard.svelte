<script lang="ts">
  import { RUNTIMES } from '../../../parts/runtimes';
  import Icon from '../../../parts/Icon.svelte';
  import { iconOf } from '../../../parts/icons';
  import { componentName, hostUp } from '../../../parts/names';
  import { store } from '../../../state/store.svelte';
  import { t } from '../../../text/index.svelte';
  import type { ComponentRecord } from '../../../wire';
  import LogStrip from '../LogStrip.svelte';
  import { open } from '../opened.svelte';
  import { factsOf } from './facts';

  const { record }: { record: ComponentRecord } = $props();
  const state = $derived(hostUp(record.host) ? record.state : 'down');
  const raft = $derived(record.name === 'etcd' ? store.table('raft').get(`raft/${record.id}`) : undefined);
  const isBlocked = $derived(state === 'running' && !!record.blocked);
  const leads = $derived(state === 'running' && record.leader === true);
  const hue = $derived(record.name === 'etcd' ? 'violet' : ['kubelet', ...RUNTIMES].includes(record.name) ? 'orange' : record.name === 'kube-proxy' ? 'pink' : 'blue');
</script>

<button class={['card column gap-8 barred on-chip hoverable', { winning: leads, broken: state !== 'running' }]} style:--hue="var(--{hue})" data-testid="card-{record.id}" onclick={() => open({ kind: 'component', id: record.id })}>
  <span class="aligned wrapping gap-4-8">
    <span class="hue"><Icon name={iconOf(record.name)} size={1.6} /></span>
    <b class="text-18">{componentName(record)}</b>
    <span class="inline-aligned push-end nowrap weight-600 gap-6 text-{isBlocked ? 'amber' : leads ? 'brass' : state === 'running' ? 'ok' : 'red'}">{#if isBlocked}<Icon name="hang" size={1} />{t('state.blocked')}{:else if leads}<Icon name="star" size={1} fill />{t('state.leader')}{:else if state === 'running'}<Icon name="tick" size={1} />{t(record.leader === false && !raft ? 'state.standby' : 'state.running')}{:else}<Icon name={state === 'hung' ? 'hang' : 'cross'} size={1} />{t(`state.${state}`)}{/if}</span>
  </span>
  {#if raft}<LogStrip {raft} />{/if}
  <span class="facts grid gap-0-16">
    {#each factsOf(record) as [label, value] (label)}<span class="muted">{label}</span><span class="text-end weight-600">{value}</span>{/each}
  </span>
</button>

<style>
  .facts {
    grid-template-columns: auto minmax(0, 1fr);
  }
</style>
