<!-- What a Pod uses, in its card. -->
<script lang="ts">
  import { store } from '../../../state/store.svelte';
  import type { PodRecord } from '../../../wire';
  import { amountOf } from './amounts';
  import type { Focus } from './focus';
  import Gauge from './Gauge.svelte';
  import { useOf } from './rows';

  const { pod, gauge }: { pod: PodRecord; gauge: Focus['gauge'] } = $props();
  const use = $derived(useOf(pod, gauge, store));
</script>

{#if use}<Gauge {use} /><span class="rigid">{amountOf(use.used, gauge)}</span>{/if}
