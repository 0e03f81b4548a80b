<!-- The workers that have no frame: a chip for each, followed by its Pods that are not healthy. -->
<script lang="ts">
  import Chips from '../../pictures/figure/Chips.svelte';
  import { localize } from '../../text/index.svelte';
  import type { Line } from '../../wire';
  import type { Mark } from './animation/marks';

  /** `marks`: by address, what a scheduling decision says of a worker. */
  const { groups, marks }: { groups: readonly (readonly Line[])[]; marks: ReadonlyMap<string, Mark> } = $props();
  /** A shorter name leaves no room for a word. */
  const WORD_LETTERS = 5;
  function marked(chip: Line): Line {
    const tone = marks.get(chip.address)?.tone;
    return { ...chip, tone: tone ?? chip.tone, struck: tone === 'bad' };
  }
</script>

<div class="others flex wrapping" data-testid="other-workers">
  {#each groups as chips, at (at)}
    {@const { points, refusal } = marks.get(chips[0]!.address) ?? {}}
    <div class="group relative" class:framed={chips.length > 1}>
      <Chips chips={chips.map(marked)} />
      {#if points !== undefined}<b class="points absolute centered on-card no-pointer" data-testid="points">
          {points}
        </b>{/if}
      {#if refusal && localize(chips[0]!.text).length >= WORD_LETTERS}<b
          class="points refusal absolute clip on-card no-pointer"
          data-testid="refusal"
        >
          {localize(refusal)}
        </b>{/if}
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

  .refusal {
    left: 1.3em;
    padding-left: 0.25em;
    align-content: center;
    color: var(--red-ink);
    font-size: 0.9em;
  }

  .framed {
    margin-inline: 0.2em;
    outline: 0.12em solid var(--line-strong);
    border-radius: 0.35em;
    background: var(--line);
  }
</style>
