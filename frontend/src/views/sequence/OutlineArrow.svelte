<!-- One row of the diagram by role: a labelled arrow between two lanes, or a note on one. -->
<script lang="ts">
  import Glyph from '../../parts/Glyph.svelte';
  import { colourOf } from '../../parts/protocols';
  import { route } from '../../state/route.svelte';
  import { textWidth } from './layout';
  import type { Lane, OutlineRow } from './outline';
  import { hostsText, laneName, rowText } from './words';

  interface Props {
    row: OutlineRow;
    lanes: readonly Lane[];
    onchoose: (event: number) => void;
  }
  const { row, lanes, onchoose }: Props = $props();
  const percent = (lane: number) => `${(100 * (lane + 0.5)) / lanes.length}%`;
  const [text, hosts] = $derived([rowText(row), hostsText(row)]);
  /** Keeps the label inside the diagram. */
  const half = $derived(`min(50%, ${textWidth(hosts ? `${text} · ${hosts}` : text) / 32 + 0.5}em)`);
  const ends = $derived([...new Set([row.from, row.to])].map((lane) => laneName(lanes[lane]!)).join(' → '));
</script>

<button
  class={['row block relative w-full touch text-start', { failed: row.failed, note: !row.protocol }]}
  style:--hue={row.failed ? 'var(--red)' : colourOf(row.protocol)}
  aria-pressed={route.choice?.kind === 'event' && route.choice.id === row.event}
  aria-label="{ends}: {text} {hosts}"
  data-testid="outline-row"
  onclick={() => onchoose(row.event)}
>
  <span
    class="label block relative text-center keep-words rounded-small"
    style:left="clamp({half}, {percent((row.from + row.to) / 2)}, 100% - {half})"
  >
    {text}
    {#if hosts}<span class="muted weight-400 nowrap">· {hosts}</span>{/if}
  </span>
  {#if row.protocol}
    <span
      class={['arrow relative aligned hue', { back: row.to < row.from }]}
      style:left={percent(Math.min(row.from, row.to))}
      style:width={percent(Math.abs(row.to - row.from) - 0.5)}
    >
      <span class="flex rigid start"><Glyph protocol={row.protocol} size={0.7} /></span>
      <span class={['line grow', { dashed: row.isAnswer }]}></span>
      <svg class="rigid" viewBox="0 0 10 10" aria-hidden="true">
        {#if row.failed && !row.isAnswer}<path class="cross" d="M-1 -1L11 11M11 -1L-1 11" />
        {:else}<path d={row.to < row.from ? 'M12 0L0 5L12 10Z' : 'M-2 0L10 5L-2 10Z'} />{/if}
      </svg>
    </span>
  {/if}
</button>

<style>
  .row {
    padding: 0;
    font: inherit;
    line-height: 1.2;
  }

  .label {
    width: max-content;
    max-width: 100%;
    padding: 0 0.3em;
    transform: translateX(-50%);
    background: var(--band);
  }

  .note .label {
    margin-block: 0.15em;
    border: var(--stroke-strong) solid var(--hue);
    background: var(--card);
  }

  .failed .label {
    color: var(--red-ink);
  }

  .row:hover .label,
  .row[aria-pressed='true'] .label {
    text-decoration: underline;
  }

  .arrow {
    height: 0.55em;
  }

  .back {
    flex-direction: row-reverse;
  }

  .start {
    width: 0;
    justify-content: center;
  }

  .back .start {
    scale: -1 1;
  }

  .line {
    border-top: max(var(--stroke-strong), 0.15em) solid;
  }

  .dashed {
    border-top-style: dashed;
  }

  svg {
    width: 0.65em;
    height: 0.65em;
    overflow: visible;
    fill: currentcolor;
  }

  .cross {
    stroke: currentcolor;
    stroke-width: 3;
  }
</style>
