<!-- The workers that have no frame: a chip for each, followed by its Pods that are not healthy. -->
<script lang="ts">
  import Chips from '../../pictures/figure/Chips.svelte';
  import type { Line } from '../../wire';
  import type { Mark } from './animation/marks';

  /** `marks`: by address, what a scheduling decision says of a worker. */
  const { groups, marks }: { groups: readonly (readonly Line[])[]; marks: ReadonlyMap<string, Mark> } = $props();
  function marked(chip: Line): Line {
    const tone = marks.get(chip.address)?.tone;
    return { ...chip, tone: tone ?? chip.tone, struck: tone === 'bad' };
  }
</script>

<div class="others flex wrapping" data-testid="other-workers">
  {#each groups as chips, at (at)}
    {@const points = marks.get(chips[0]!.address)?.points}
    <div class="group relative" class:framed={chips.length > 1}>
      <Chips chips={chips.map(marked)} />
      {#if points !== undefined}<b class="points absolute centered on-card no-pointer" data-testid="points">{points}</b>{/if}
    </div>
  {/each}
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

  /* In the place of the name, so that nothing moves. */
  .points {
    inset: 0.12em;
    border-radius: 0.25em;
  }

  .framed {
    margin-inline: 0.2em;
    outline: 0.12em solid var(--line-strong);
    border-radius: 0.35em;
    background: var(--line);
  }
</style>
