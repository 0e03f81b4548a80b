<script lang="ts">
  import { store } from '../../../state/store.svelte';
  import { Items } from './items';
  import { loopsOf } from './loops';
  import Loops from './Loops.svelte';
  import Standby from './Standby.svelte';

  const { id }: { id: string } = $props();
  const record = $derived(store.table('component').get(id));
  const loops = $derived(loopsOf(new Items(store.table('interior').values(), id)));
</script>

<Standby {record} />
{#if loops.length > 0}<Loops {loops} />{/if}
