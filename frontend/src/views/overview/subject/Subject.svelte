<!-- What the map draws only for its subject: a controller's decision, the workload, and the requests of its Service. -->
<script lang="ts">
  import { store } from '../../../state/store.svelte';
  import { useMap } from '../map.svelte';
  import Decision from './Decision.svelte';
  import { type Focus, workloadAt } from './focus';
  import Requests from './Requests.svelte';
  import WorkloadCard from './WorkloadCard.svelte';

  const { focus }: { focus: Focus } = $props();
  const map = useMap();
  const { plan } = $derived(map);
  const workload = $derived(workloadAt(focus.workload, store));
  const box = $derived(map.serviceRow().find(({ service }) => service && service === focus.service));
</script>

{#if focus.decision && plan.decision}<Decision decision={focus.decision} place={plan.decision} />{/if}
{#if workload}<WorkloadCard {focus} {workload} hasChart={!!focus.service && (!box || box.isLow)} />{/if}
{#if focus.service && (box || workload)}
  {#key focus.service}<Requests service={focus.service} source={box?.rect ?? plan.subject} isLow={!!box?.isLow} />{/key}
{/if}
