<script lang="ts">
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import { Items } from './items';
  import Loops from './Loops.svelte';
  import Standby from './Standby.svelte';

  const { id }: { id: string } = $props();
  const record = $derived(store.table('component').get(id));
  const items = $derived(new Items(store.table('interior').values(), id));
  // Controllers keep their place, so that they are easy to find. The most important ones come first.
  const FIRST = ['deployment', 'replicaset', 'endpointslice', 'node-lifecycle', 'taint-eviction', 'garbage-collector'];
  const place = (name: string) => `${FIRST.includes(name) ? FIRST.indexOf(name) : FIRST.length} ${name}`;
  const loops = $derived(items.parts('controller').sort((a, b) => (place(a.name) < place(b.name) ? -1 : 1)));
</script>

<Standby {record} />
{#if record?.leader && loops.length === 0}<p class="muted">{t('inside.noLoops')}</p>{/if}
<Loops {loops} />
