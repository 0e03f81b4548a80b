<!-- What a silent worker waits for, with the setting that decides it: NotReady, then the eviction of its Pods. -->
<script lang="ts">
  import Countdown from '../../parts/Countdown.svelte';
  import { store } from '../../state/store.svelte';
  import { localize } from '../../text/index.svelte';

  const { host }: { host: string } = $props();
  const wait = $derived.by(() => {
    const here = [...store.table('wait').values()].filter(
      ({ address, kind }) =>
        address === `host:${host}` ||
        (kind === 'eviction' && store.table('pod').get(address.replace(':', '/'))?.node === host),
    );
    return here.sort((a, b) => a.due_ns - b.due_ns)[0];
  });
</script>

{#if wait}
  <div class="wait column" data-testid="worker-wait">
    <Countdown address={wait.address} />
    <span class="muted">{localize(wait.setting)}</span>
  </div>
{/if}

<style>
  .wait :global(.countdown i) {
    font-size: 1.5em;
  }
</style>
