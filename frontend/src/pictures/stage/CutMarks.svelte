<!-- The state of a faulty link, in its middle and above the cards: a cross if it is cut, else its extra latency or loss. -->
<script lang="ts">
  import { ICONS } from '../../parts/icons';
  import { route } from '../../state/route.svelte';
  import { durationText } from '../../text/format';
  import type { Cut } from './cuts';
  import { fadeRepaired } from './repairTransition';

  const { cuts }: { cuts: readonly Cut[] } = $props();
  const describe = (cut: Cut) => [cut.slowNs > 0 ? `+${durationText(cut.slowNs)}` : '', cut.drop > 0 ? `${Math.round(cut.drop * 100)} %` : ''].filter(Boolean).join(' · ');
  const widthOf = (words: string) => words.length * 9.4 + 38;
</script>

{#each cuts as cut (cut.id)}
  <!-- Keyboard users reach a link from the inspector of its hosts. -->
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
  <g transform="translate({cut.x} {cut.y})" data-testid="mark-{cut.id}" out:fadeRepaired onclick={() => route.choose({ kind: 'link', id: cut.id })}>
    {#if cut.cut}
      <g class="fault-cross">
        <circle r="13" />
        {#if cut.oneWay === null}<path d="M-8 -8L8 8M8 -8L-8 8" />
        {:else}<path transform="rotate({cut.oneWay})" d="M-9 0H2M-3 -5L2 0L-3 5M7 -8V8" />{/if}
      </g>
    {:else}
      {const words = $derived(describe(cut))}
      <g class="mark" transform="translate({15 - widthOf(words) / 2} 0)">
        <rect x="-15" y="-14" width={widthOf(words)} height="28" rx="14" />
        <path transform="translate(-11 -10) scale(0.83)" d={cut.drop > 0 ? ICONS.bolt : ICONS.hang} />
        <text x="12" y="5.5">{words}</text>
      </g>
    {/if}
  </g>
{/each}

<style>
  g {
    --slow: var(--fault, var(--amber));
    pointer-events: all;
    cursor: pointer;
  }

  .mark rect {
    fill: var(--ground);
    stroke: var(--slow);
    stroke-width: 1.75;
  }

  .mark path {
    fill: none;
    stroke: var(--slow);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .mark text {
    fill: var(--slow);
    font: 650 16px var(--font);
  }
</style>
