<!-- Marks an unhealthy object by shape and colour. A healthy one has no mark. -->
<script lang="ts" module>
  export const HEALTH_CLASS = { ok: '', warning: 'text-amber', failing: 'text-red' } as const;
</script>

<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import { t } from '../text/index.svelte';
  import '../text/later';
  import type { ObjectRow } from '../wire';

  const { health }: { health: ObjectRow['health'] } = $props();
</script>

{#if health !== 'ok'}
  {const word = $derived(t(`objects.health.${health}`))}
  <span class="rigid {HEALTH_CLASS[health]}" role="img" aria-label={word} title={word}>
    <Icon name={health === 'failing' ? 'cross' : 'arc'} size={1} />
  </span>
{/if}
