<script lang="ts">
  import type { HostRecord, NodeRecord } from '../../../wire';
  import { t } from '../../../text/index.svelte';
  import { hostMismatch, heartbeat, whyNotReported, hostStateText } from '../nodeState';

  /** A host's real state, its state in the API server, and why the two differ. */
  const { host, node }: { host: HostRecord; node: NodeRecord } = $props();
  const why = $derived(whyNotReported(host));
</script>

{#if why || hostMismatch(host, node)}
  <div class="notice grid keep-words gap-4" data-testid="truth-{host.name}">
    <p><b class="muted weight-500">{t('truth.fact')}</b> {hostStateText(host)}</p>
    <p><b class="muted weight-500">{t('truth.belief')}</b> {t(node.ready === 'True' ? 'node.ready' : 'node.notReady')} · {heartbeat(node)}</p>
    {#if why}<p>{why}</p>{/if}
  </div>
{/if}
