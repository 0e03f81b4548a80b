<!-- The workers that have no frame: a chip for each, followed by its Pods that are not healthy. -->
<script lang="ts">
  import Chips from '../../pictures/figure/Chips.svelte';
  import type { Line } from '../../wire';

  /** `tones`: by address, what a scheduling decision says of a worker. */
  const { groups, tones }: { groups: readonly (readonly Line[])[]; tones: ReadonlyMap<string, Line['tone']> } = $props();
  const marked = (chip: Line): Line => ({ ...chip, tone: tones.get(chip.address) ?? chip.tone, struck: tones.get(chip.address) === 'bad' });
</script>

<div class="others flex wrapping" data-testid="other-workers">
  {#each groups as chips, at (at)}<div class="group" class:framed={chips.length > 1}><Chips chips={chips.map(marked)} /></div>{/each}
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
