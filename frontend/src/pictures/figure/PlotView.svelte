<script lang="ts">
  import type { Curve, Pin, Plot } from '../../wire';
  import AxisLabels from './AxisLabels.svelte';
  import { clamp } from './geometry';
  import { widest } from './places';
  import { hueOf } from './tones';

  const { plot, versions }: { plot: Plot; versions: readonly (Plot | undefined)[] } = $props();
  const axis = $derived(widest(plot, versions, ({ start, end }) => [start, end]));
  const high = $derived(Math.max(plot.high, axis.high));
  const x = (value: number) => clamp((value - axis.start) / (axis.end - axis.start || 1), 0, 1);
  const y = (value: number) => 1 - clamp(value / (high || 1), 0, 1);
  const along = (pins: readonly Pin[]) => pins.map((pin) => ({ ...pin, at: x(pin.at) }));
  const pathOf = ({ points, steps }: Curve) => points.map(([at = 0, value = 0], index) => (index === 0 ? `M${x(at)} ${y(value)}` : steps ? `H${x(at)}V${y(value)}` : `L${x(at)} ${y(value)}`)).join('');
  const atTop = (plot: Plot) => along([...plot.moments, ...plot.periods.map(({ start, end, label, tone }): Pin => ({ at: (start + end) / 2, label, tone, symbol: '' }))]);
  const atRight = (plot: Plot) => [...plot.levels, ...plot.curves.map(({ name, points, tone }): Pin => ({ at: points.at(-1)?.[1] ?? 0, label: name, tone, symbol: '' }))].map((pin) => ({ ...pin, at: y(pin.at) }));
</script>

<div class="plot grid">
  <div class="top"><AxisLabels pins={atTop(plot)} versions={versions.map((each) => each && atTop(each))} /></div>
  <div class="area relative">
    <svg class="fig-lines cover h-full w-full" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden="true" data-thing="plot">
      {#each plot.periods as period, index (index)}<rect x={x(period.start)} width={x(period.end) - x(period.start)} height="1" fill={hueOf(period.tone)} opacity="0.2" />{/each}
      {#each plot.levels as level, index (index)}<path class="guide" d="M0 {y(level.at)}H1" stroke={hueOf(level.tone)} />{/each}
      {#each plot.moments as moment, index (index)}<path class="guide" d="M{x(moment.at)} 0V1" stroke={hueOf(moment.tone)} />{/each}
      {#each plot.curves as curve, index (index)}<path d={pathOf(curve)} stroke={hueOf(curve.tone)} />{/each}
    </svg>
  </div>
  <div><AxisLabels pins={atRight(plot)} versions={versions.map((each) => each && atRight(each))} upright /></div>
  <div><AxisLabels pins={along(axis.ticks)} /></div>
</div>

<style>
  .plot {
    grid-template: auto minmax(5.5em, 1fr) auto / minmax(min-content, 1fr) minmax(6.8em, auto); /* so that plots one below the other share their time axis */
    gap: 0.2em 0.4em;
  }

  .top {
    grid-column: 1;
  }

  .area {
    grid-column: 1;
    min-width: 12em;
    border: solid var(--line-strong);
    border-width: 0 0 0.1em 0.1em;
  }

  path {
    stroke-width: 0.22em;
    vector-effect: non-scaling-stroke;
  }

  .guide {
    stroke-width: 0.1em;
    stroke-dasharray: 0.4em 0.4em;
  }
</style>
