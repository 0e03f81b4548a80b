<script lang="ts">
  import { store } from '../../state/store.svelte';
  import { secondsText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import type { PodRecord } from '../../wire';
  import { podMismatch } from './pods';

  /** Shows a Pod's state on the host and in the API server where the two differ. */
  const { pod }: { pod: PodRecord } = $props();
  const mismatch = $derived(podMismatch(pod));
  const heartbeatNs = $derived(store.table('node').get(`node/${pod.node}`)?.lease_renewed_ns ?? null);
  const heartbeat = $derived(heartbeatNs === null ? t('truth.never') : t('truth.heard', { time: secondsText(store.second * 1e9 - heartbeatNs) }));
</script>

{#if mismatch}
  <span class="notice grid text-start gap-4" data-testid="mismatch-{pod.name}">
    <span><b class="muted weight-500">{t('truth.fact')}</b> {t(`truth.pod.${pod.actual ?? 'stopped'}`, { count: pod.running, all: pod.containers.length })}</span>
    <span><b class="muted weight-500">{t('truth.belief')}</b> {pod.status}{#if mismatch === 'unheard'}{' · '}{heartbeat}{/if}</span>
  </span>
{/if}
