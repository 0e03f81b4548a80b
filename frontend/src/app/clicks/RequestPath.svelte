<!-- The hops of one request. The map marks their Pods with the same numbers. -->
<script lang="ts">
  import { podTitle } from '../../pictures/figure/make';
  import { store } from '../../state/store.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { RequestHop } from '../../wire';

  const { path }: { path: readonly RequestHop[] } = $props();

  function textOf({ service, is_dns, pod: uid }: RequestHop): string {
    if (is_dns) return t('act.hop.dns', { service });
    const pod = store.table('pod').get(`pod/${uid}`);
    const reached = pod && t('act.hop.pod', { pod: podTitle(pod), node: pod.node ?? '' });
    return [service && t('act.hop.service', { service }), reached].filter(Boolean).join(' → ');
  }
</script>

<ol class="grid gap-4" data-testid="request-path">
  {#each path as hop, number (number)}
    <li class="flex items-start gap-8">
      <b class="tag brass">{number + 1}</b>
      <span>
        {textOf(hop)} <b class="inline-flex weight-600 {hop.is_ok ? 'text-ok' : 'text-red'}">{localize(hop.result)}</b>
      </span>
    </li>
  {/each}
</ol>
