<script lang="ts">
  /** The number, words and count of an arrow. The number's shape is that of the protocol. */
  import LongName from '../../parts/LongName.svelte';
  import { localize } from '../../text/index.svelte';
  import type { Arrow } from '../../wire';
  import { hueOf } from './tones';

  const { arrow }: { arrow: Arrow } = $props();
  const text = $derived([localize(arrow.label), arrow.count > 1 ? `×${arrow.count}` : ''].filter(Boolean).join('\u00a0'));
</script>

{#if text || arrow.number > 0}
  <span class={['fig-label', { bare: !text, 'weight-400': arrow.faint }]} style:--hue={hueOf(arrow.faint ? 'plain' : arrow.tone)}>
    {#if arrow.number > 0}<b class={['number rigid text-center', arrow.tone, { long: arrow.number > 9 }]}>{arrow.number}</b>{/if}
    {#if text}<span><LongName {text} /></span>{/if}
  </span>
{/if}

<style>
  /* Names wrap only where a graph asks for it. */
  span :global(wbr) {
    display: var(--name-breaks, none);
  }

  .number {
    min-width: 1.55em;
    border-radius: 1em;
    background: var(--hue);
    color: var(--ground);
    line-height: 1.55;
  }

  .green,
  .pink {
    border-radius: 0.2em;
  }

  .teal,
  .orange,
  .violet {
    min-width: 1.9em;
    border-radius: 0;
  }

  .teal {
    margin-block: -0.175em;
    line-height: 1.9;
    clip-path: polygon(50% 0, 100% 50%, 50% 100%, 0 50%);
  }

  .orange {
    clip-path: polygon(25% 0, 75% 0, 100% 50%, 75% 100%, 25% 100%, 0 50%);
  }

  .violet {
    clip-path: polygon(0 0, 65% 0, 100% 50%, 65% 100%, 0 100%);
  }

  .pink {
    min-width: 2em;
    line-height: 1.3;
  }

  .long {
    min-width: 2em;
  }

  .long:is(.teal, .orange) {
    min-width: 2.7em;
  }
</style>
