<script lang="ts">
  import { PROTOCOLS } from '../../parts/protocols';
  import { store } from '../../state/store.svelte';
  import { durationText } from '../../text/format';
  import { localize, t } from '../../text/index.svelte';
  import { arrowOf, GLYPH_SCALE } from './draw';
  import { type StepRow, textWidth } from './layout';
  import type { Sequence } from './model';

  const { row, sequence, dim, chosen }: { row: StepRow; sequence: Sequence; dim: boolean; chosen: boolean } = $props();
  const settled = $derived(sequence.stateAt(row.step, Infinity));
  // Only messages in flight are updated in each frame.
  const moving = $derived(store.ns < (settled.endNs ?? Infinity));
  const current = $derived(moving ? sequence.stateAt(row.step, store.ns) : settled);
  const arrow = $derived(arrowOf(row, current.share, current.state === 'held' || current.state === 'dropped'));
  const colour = $derived(row.step.protocol ? `var(${PROTOCOLS[row.step.protocol].colour})` : 'var(--ink)');
  const label = $derived(row.label);
  const after = $derived.by(() => {
    if (current.state === 'dropped') return t('sequence.lost', { reason: localize(current.outcome!.reason) });
    if (current.state === 'held') return t('sequence.held', { reason: localize(current.outcome!.reason) });
    return row.tookNs !== null && current.state === 'arrived' ? durationText(row.tookNs) : '';
  });
  const width = $derived(textWidth(label.text) + (label.number ? 30 : 0) + (after ? textWidth(after) + 18 : 0));
  const x = $derived(label.anchor === 'start' ? label.x : label.x - width);
</script>

<g class={{ dim, chosen }} style:color={colour} data-step={row.step.event}>
  {#if chosen}<path class="ring" d={arrow.line} />{/if}
  <path class={['line', { dashed: arrow.dashed, held: current.state === 'held' }]} d={arrow.line} />
  {#if arrow.head}<path d={arrow.head} fill="currentcolor" />{/if}
  {#if row.step.protocol}
    <path d={arrow.glyph.shape} fill="currentcolor" transform="translate({arrow.glyph.x} {arrow.glyph.y}) rotate({arrow.glyph.turn}) scale({GLYPH_SCALE})" />
  {/if}
  {#if arrow.stop}<path class="stop" d="M-6 -6L6 6M6 -6L-6 6" transform="translate({arrow.stop.x} {arrow.stop.y})" />{/if}
  {#if label.number > 0}
    <circle class="badge" cx={x + 11} cy={row.y + 13} r="11.5" />
    <text class="number weight-650" x={x + 11} y={row.y + 18.5}>{label.number}</text>
  {/if}
  <text class={['words', { 'weight-600': label.number > 0 }]} x={x + (label.number > 0 ? 30 : 0)} y={row.y + 19}>{label.text}{#if after}<tspan class={['after weight-400', { bad: current.outcome?.state === 'dropped' || current.state === 'held' }]} dx="8">{after}</tspan>{/if}</text>
</g>

<style>
  .line,
  .ring {
    fill: none;
    stroke: currentcolor;
    stroke-width: 2;
  }

  .dashed {
    stroke-dasharray: 7 5;
  }

  .held {
    stroke-dasharray: 1.5 5;
    stroke-linecap: round;
  }

  .ring {
    stroke: var(--brass);
    stroke-width: 8;
    stroke-opacity: 0.45;
    stroke-linecap: round;
  }

  .stop {
    stroke: var(--red);
    stroke-width: 3.5;
  }

  .badge {
    fill: var(--brass);
  }

  .number {
    fill: var(--on-brass);
    font-size: 16px;
    text-anchor: middle;
  }

  .words {
    fill: var(--ink);
    font-size: 16px;
    paint-order: stroke;
    stroke: var(--ground);
    stroke-width: 5;
    stroke-linejoin: round;
  }

  .after {
    fill: var(--muted);
  }

  .bad {
    fill: var(--red-ink);
  }

  .dim .line,
  .dim > path {
    opacity: 0.28;
  }

  .dim .words,
  .dim .after {
    fill: color-mix(in srgb, var(--muted) 62%, var(--ground));
  }

  .dim .badge {
    fill: color-mix(in srgb, var(--brass) 40%, var(--ground));
  }
</style>
