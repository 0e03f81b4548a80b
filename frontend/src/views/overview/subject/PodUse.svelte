<!-- What a Pod uses: the second line of its card, or a thin bar at the foot of its chip. -->
<script lang="ts">
  import { store } from '../../../state/store.svelte';
  import type { PodRecord } from '../../../wire';
  import { amountOf } from './amounts';
  import type { Focus } from './focus';
  import Gauge from './Gauge.svelte';
  import { useOf } from './rows';

  const { pod, gauge, isCard }: { pod: PodRecord; gauge: Focus['gauge']; isCard: boolean } = $props();
  const use = $derived(useOf(pod, gauge, store));
</script>

{#if use && isCard}<span class="words minor">
    <Gauge {use} /><span class="rigid">{amountOf(use.used, gauge)}</span>
  </span>
{:else if use}<span class="foot absolute flex no-pointer"><Gauge {use} /></span>{/if}

<style>
  .foot {
    --thickness: 0.3em;
    inset: auto 0.1em -0.15em 0.65em;
  }
</style>
