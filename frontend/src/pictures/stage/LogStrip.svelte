<script lang="ts">
  import type { RaftRecord } from '../../wire';
  import { store } from '../../state/store.svelte';
  import { lastIndexOf, stripOf, termShade } from './strip';

  const { raft }: { raft: RaftRecord } = $props();
  const last = $derived(lastIndexOf(store.table('raft').values()));
  const cells = $derived(stripOf(raft, last, 12));
</script>

<span class="strip grid gap-4" aria-hidden="true">
  {#each cells as cell (cell.index)}
    <span class="log-cell {cell.state}" style:--shade={termShade(cell.term)}></span>
  {/each}
</span>

<style>
  .strip {
    grid-auto-flow: column;
    grid-auto-columns: 1fr;
    height: 1.05rem;
  }
</style>
