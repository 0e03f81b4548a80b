<!-- The object that an animation follows. On its node, a Pod fills with its sandbox, image and container. -->
<script lang="ts">
  import { store } from '../../../state/store.svelte';
  import { localize, t } from '../../../text/index.svelte';
  import { type Card, STAGES } from './drawn';

  /** `filled`: how far the present moment is. `roomEm`: the width that it can have on its node. */
  const { card, filled, isOnNode, roomEm }: { card: Card; filled: number; isOnNode: boolean; roomEm: number } =
    $props();
  /** With less room, only the latest stage has its word. */
  const ALL_WORDS_EM = 14;
  const shareOf = (stage: (typeof STAGES)[number]) =>
    !card.stages[stage] ? 0 : card.stages[stage] === store.moment ? filled : 1;
  const runs = $derived(shareOf('container') === 1);
  const latest = $derived(STAGES.findLast((stage) => card.stages[stage]) ?? STAGES[0]);
  const isNarrow = $derived(roomEm < ALL_WORDS_EM);
</script>

<div
  class="object fig-box nowrap"
  class:wait={!runs}
  style:--hue="var(--{runs ? 'ok' : 'amber'})"
  style:max-width={isOnNode ? `${roomEm}em` : undefined}
  data-testid="followed"
>
  {#if isOnNode}
    <div class="heading flex max-w-full">
      <b class="clip">{card.subject}</b>{#if !isNarrow}<span class="clip hue weight-600">
          {localize(card.label)}
        </span>{/if}
    </div>
    <div class="stages flex">
      {#each STAGES as stage (stage)}<span
          class="stage"
          class:muted={shareOf(stage) === 0}
          style:--share="{shareOf(stage) * 100}%"
          data-stage={stage}
          data-filled={shareOf(stage) === 1}
        >
          {isNarrow && stage !== latest ? '' : t(`animation.${stage}`)}
        </span>{/each}
    </div>
  {:else}
    <b>{card.subject}</b>
    {#if card.label}<span class="label hue weight-600">{localize(card.label)}</span>{/if}
  {/if}
</div>

<style>
  .object {
    width: max-content;
    padding: 0.15em 0.5em;
    box-shadow: 0 0 0 0.25em color-mix(in srgb, var(--hue) 30%, transparent);
  }

  .heading {
    gap: 0.5em;
  }

  .stages {
    gap: 0.2em;
  }

  .stage {
    min-width: 1.2em;
    padding: 0 0.25em;
    border: 0.08em solid var(--line-strong);
    border-radius: 0.3em;
    background: linear-gradient(
      to right,
      color-mix(in srgb, var(--orange) 45%, var(--card)) var(--share),
      transparent var(--share)
    );
  }

  .stage[data-filled='true'] {
    border-color: var(--orange);
  }

  .label {
    min-width: min-content;
    max-width: 12em;
    white-space: normal;
  }
</style>
