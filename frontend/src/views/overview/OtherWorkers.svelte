<!-- The workers that have no frame: a chip for each, followed by its Pods that are not healthy. -->
<script lang="ts">
  import Chips from '../../pictures/figure/Chips.svelte';
  import type { Line } from '../../wire';

  const { groups }: { groups: readonly (readonly Line[])[] } = $props();
</script>

<div class="others flex wrapping" data-testid="other-workers">
  {#each groups as chips, at (at)}<div class="group" class:framed={chips.length > 1}><Chips {chips} /></div>{/each}
</div>

<style>
  .others {
    gap: 0.25em;
  }

  .others :global(.fig-chips) {
    justify-content: start;
    width: auto;
    max-width: none;
  }

  .framed {
    border-radius: 0.35em;
    background: var(--line);
  }
</style>
