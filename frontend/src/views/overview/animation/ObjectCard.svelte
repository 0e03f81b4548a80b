<!-- The object that an animation follows. On its node, a Pod fills with its sandbox, image and container. -->
<script lang="ts">
  import { store } from '../../../state/store.svelte';
  import { localize, t } from '../../../text/index.svelte';
  import { type Card, STAGES } from './drawn';

  /** `filled`: how far the present moment is. */
  const { card, filled, isOnNode }: { card: Card; filled: number; isOnNode: boolean } = $props();
  const shareOf = (stage: (typeof STAGES)[number]) => (!card.stages[stage] ? 0 : card.stages[stage] === store.moment ? filled : 1);
  const runs = $derived(shareOf('container') === 1);
</script>

<div class="object fig-box nowrap" class:wait={!runs} style:--hue="var(--{runs ? 'ok' : 'amber'})" data-testid="followed">
  <b>{card.subject}</b>
  {#if isOnNode}
    <div class="stages flex wrapping justify-center">
      {#each STAGES as stage (stage)}<span class="stage" class:muted={shareOf(stage) === 0} style:--share="{shareOf(stage) * 100}%" data-stage={stage} data-filled={shareOf(stage) === 1}>{t(`animation.${stage}`)}</span>{/each}
    </div>
  {/if}
  {#if card.label || isOnNode}<span class="label hue weight-600">{localize(card.label)}</span>{/if}
</div>

<style>
  .object {
    width: max-content;
    padding: 0.25em 0.5em;
    box-shadow: 0 0 0 0.25em color-mix(in srgb, var(--hue) 30%, transparent);
  }

  .stages {
    gap: 0.2em;
  }

  :global(.upright) .stages {
    max-width: 9em;
  }

  :global(.upright) .label {
    max-width: 7em;
  }

  .stage {
    padding: 0 0.25em;
    border: 0.08em solid var(--line-strong);
    border-radius: 0.3em;
    background: linear-gradient(to right, color-mix(in srgb, var(--orange) 45%, var(--card)) var(--share), transparent var(--share));
  }

  .stage[data-filled='true'] {
    border-color: var(--orange);
  }

  .label {
    min-width: min-content;
    max-width: 12em;
    min-height: 1.22em;
    white-space: normal;
  }
</style>
