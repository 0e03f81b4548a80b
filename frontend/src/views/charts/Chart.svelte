<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import uPlot from 'uplot';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { t, tryText } from '../../text/index.svelte';
  import type { MetricsReply } from '../../wire';
  import { axisTime, type ChartPlan, linesOf, numberText, type TimeSpan, timesOf, valueAt } from './charts';

  interface Props {
    plan: ChartPlan;
    reply: MetricsReply;
    span: TimeSpan;
    onzoom: (span: TimeSpan) => void;
    onreset: () => void;
  }
  const { plan, reply, span, onzoom, onreset }: Props = $props();

  /** Lines differ in colour and dash pattern, so that colour is never the only difference. */
  const COLOURS = ['--blue', '--orange', '--ok', '--violet', '--pink', '--teal', '--amber', '--grey'];
  const STATES: Record<string, string> = {
    'pods/Running': '--ok', 'pods/Pending': '--amber', 'pods/Failed': '--red', 'pods/Succeeded': '--blue', 'pods/Unknown': '--grey',
    'nodes/True': '--ok', 'nodes/False': '--red', 'nodes/Unknown': '--grey', 'queue/active': '--ok', 'queue/backoff': '--amber',
    'queue/unschedulable': '--red', 'messages/api': '--blue', 'messages/watch': '--teal', 'messages/etcd': '--green', 'messages/raft': '--violet',
    'messages/cri': '--orange', 'messages/cni': '--amber', 'messages/csi': '--ink', 'messages/traffic': '--pink', 'messages/probe': '--grey',
    'messages/tcp': '--line-strong', 'requests/ok': '--ok', 'requests/timeout': '--red', 'requests/refused': '--orange',
    'requests/unresolved': '--violet', 'requests/4xx': '--amber', 'requests/5xx': '--pink', 'requests/broken': '--grey',
  };
  const SECONDS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 14400, 28800, 86400];
  const DASHES = [[], [7, 4], [2, 3], [10, 3, 2, 3]];

  let place = $state<HTMLElement>();
  let head = $state<HTMLElement>();
  let size = $state({ w: 0, h: 0 });
  let cursor = $state<number | null>(null);
  let chart: uPlot | null = null;

  const lines = $derived(linesOf(plan, reply));
  const names = $derived(lines.map((line) => line.name).join());
  const styles = $derived(
    lines.map((line, i) => ({ colour: STATES[line.name] ?? COLOURS[i % COLOURS.length]!, dash: DASHES[i % DASHES.length]! })),
  );
  const unit = $derived(t(`chart.unit.${plan.unit}`));
  const label = $derived(`${t(`chart.${plan.id}`)}: ${lines.map((line) => `${nameOf(line.name)} ${textOf(valueAt(line, null))}`).join(', ')}`);

  function nameOf(name: string): string {
    const last = name.slice(name.indexOf('/') + 1);
    return tryText(`chart.line.${name.replace('/', '-')}`, tryText(`chart.line.${last}`, last));
  }

  function textOf(value: number | null): string {
    return value === null ? '–' : numberText(value, settings.language);
  }

  function build(): uPlot {
    const css = getComputedStyle(document.documentElement);
    const token = (name: string) => css.getPropertyValue(name).trim();
    const font = `${settings.rem}px ${css.getPropertyValue('--font')}`;
    const decades = (_: uPlot, ticks: number[]) => ticks.map((tick) => (!plan.log || Number.isInteger(Math.log10(tick)) ? tick : null));
    const axis = { stroke: token('--muted'), font, grid: { stroke: token('--line'), width: 1 }, ticks: { show: false } };
    const paths = plan.shape === 'steps' ? uPlot.paths.stepped!({ align: 1 }) : undefined;
    return new uPlot(
      {
        width: size.w,
        height: size.h,
        padding: [settings.rem * 0.6, settings.rem * 0.6, 0, 0],
        legend: { show: false },
        cursor: {
          sync: { key: 'charts', setSeries: false },
          drag: { x: true, y: false, setScale: false },
          points: { size: 8 },
          y: false,
        },
        scales: { x: { time: false, auto: false }, y: plan.log ? { distr: 3, log: 10, range: (_, min, max) => [10 ** Math.floor(Math.log10(min || 1)), 10 ** Math.ceil(Math.log10((max || 10) * 1.01))] } : { range: (_, __, max) => [0, max > 0 ? max * 1.12 : 1] } },
        axes: [
          { ...axis, size: settings.rem * 1.7, gap: settings.rem * 0.3, space: settings.rem * 5, incrs: SECONDS, values: (_, ticks) => ticks.map(axisTime) },
          { ...axis, size: settings.rem * 3.6, gap: settings.rem * 0.3, space: settings.rem * 2.2, filter: decades, grid: { ...axis.grid, filter: decades }, values: (_, ticks) => ticks.map((tick) => (tick === null ? '' : numberText(tick, settings.language))) },
        ],
        series: [
          {},
          ...lines.map((line, i) => ({
            label: line.name,
            stroke: token(styles[i]!.colour),
            width: 2,
            dash: styles[i]!.dash,
            spanGaps: plan.shape !== 'points' && plan.unit === 'ms',
            points: plan.shape === 'points' ? { show: true, size: 8, fill: token(styles[i]!.colour) } : { show: false },
            ...(paths ? { paths } : {}),
            ...(lines.length === 1 ? { fill: `${token(styles[i]!.colour)}26` } : {}),
          })),
        ],
        hooks: {
          drawClear: [(plot) => paintBands(plot, token)],
          setCursor: [(plot) => (cursor = plot.cursor.idx ?? null)],
          setSelect: [
            (plot) => {
              const { left, width } = plot.select;
              if (width > 6) onzoom({ fromNs: plot.posToVal(left, 'x') * 1e9, toNs: plot.posToVal(left + width, 'x') * 1e9 });
              plot.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
            },
          ],
        },
      },
      dataOf(),
      place!,
    );
  }

  function dataOf(): uPlot.AlignedData {
    return [timesOf(plan, reply), ...lines.map((line) => line.values as (number | null)[])];
  }

  /** Shades the times with active faults and those without a leader. */
  function paintBands(plot: uPlot, token: (name: string) => string): void {
    const { ctx, bbox } = plot;
    const x = (ns: number) => plot.valToPos(ns / 1e9, 'x', true);
    ctx.save();
    ctx.beginPath();
    ctx.rect(bbox.left, bbox.top, bbox.width, bbox.height);
    ctx.clip();
    ctx.fillStyle = token('--red');
    ctx.globalAlpha = 0.16;
    for (const band of store.bands) {
      if (band.term === null) ctx.fillRect(x(band.fromNs), bbox.top, Math.max(2, x(band.toNs) - x(band.fromNs)), bbox.height);
    }
    ctx.globalAlpha = 0.85;
    ctx.lineWidth = 1.5 * devicePixelRatio;
    for (const mark of store.marks) {
      const colour = mark.kind === 'fault' ? '--red' : mark.kind === 'heal' ? '--ok' : mark.kind === 'leader' ? '--violet' : null;
      const at = x(mark.t_ns);
      if (colour === null || at < bbox.left || at > bbox.left + bbox.width) continue;
      ctx.strokeStyle = token(colour);
      ctx.setLineDash(mark.kind === 'fault' ? [4, 4] : mark.kind === 'heal' ? [1, 4] : []);
      ctx.beginPath();
      ctx.moveTo(at, bbox.top);
      ctx.lineTo(at, bbox.top + bbox.height);
      ctx.stroke();
    }
    ctx.restore();
  }

  function scale(): void {
    chart?.setScale('x', { min: span.fromNs / 1e9, max: span.toNs / 1e9 });
  }

  // Recreated when its options change; otherwise it only gets new values.
  $effect(() => {
    void [names, settings.theme, settings.language, settings.rem, size.w > 0];
    if (!place || size.w === 0) return;
    chart = untrack(build);
    untrack(scale);
    return () => {
      chart?.destroy();
      chart = null;
    };
  });
  $effect(() => {
    void names;
    const data = dataOf();
    untrack(() => {
      if (!chart || chart.series.length !== data.length) return;
      chart.setData(data, false);
      scale();
    });
  });
  $effect(() => {
    void [span.fromNs, span.toNs];
    untrack(scale);
  });
  $effect(() => {
    if (size.w > 0) chart?.setSize({ width: size.w, height: size.h });
  });

  onMount(() =>
    store.onFrame((ns) => {
      if (!chart || !head) return;
      // The present is later than the last fetched value, so it is drawn at the edge.
      const at = store.live ? Math.min(ns, span.toNs) : ns;
      const inside = at >= span.fromNs && at <= span.toNs;
      const left = chart.bbox.left / devicePixelRatio + ((at - span.fromNs) / (span.toNs - span.fromNs)) * (chart.bbox.width / devicePixelRatio);
      head.style.display = inside ? '' : 'none';
      head.style.transform = `translateX(${left.toFixed(1)}px)`;
    }),
  );

  /** A click goes to that instant; a drag zooms to the selected time span. */
  function look(): void {
    if (chart?.cursor.left == null || chart.cursor.left < 0) return;
    const ns = chart.posToVal(chart.cursor.left, 'x') * 1e9;
    if (ns >= store.endNs) store.backToLive();
    else store.scrubTo(ns);
  }

  let pressedX = 0;
</script>

<figure class="card grid" data-testid="chart-{plan.id}">
  <figcaption class="flex wrapping items-baseline min-w-0 gap-0-8"><h3 class="text-16">{t(`chart.${plan.id}`)}</h3> <span class="muted">{unit}</span></figcaption>
  <div
    class="place min-w-0 relative overflow-hidden"
    role="img"
    aria-label={label}
    bind:this={place}
    bind:clientWidth={size.w}
    bind:clientHeight={size.h}
    onpointerdown={(event) => (pressedX = event.clientX)}
    onpointerup={(event) => Math.abs(event.clientX - pressedX) < 4 && look()}
    ondblclick={onreset}
  >
    <i class="head absolute no-pointer" bind:this={head}></i>
  </div>
  <ul class="flex wrapping content-start gap-0-16">
    {#each lines as line, i (line.name)}
      <li class="inline-aligned nowrap muted gap-6">
        <svg viewBox="0 0 26 10" aria-hidden="true"><path d="M1 5H25" style:stroke="var({styles[i]!.colour})" stroke-dasharray={styles[i]!.dash.join(' ')} /></svg>
        {nameOf(line.name)} <b class="mono text-ink weight-600">{textOf(valueAt(line, cursor))}</b>
      </li>
    {:else}
      <li class="inline-aligned nowrap muted gap-6">{t('chart.nothing')}</li>
    {/each}
  </ul>
</figure>

<style>
  figure {
    grid-template-rows: auto minmax(8.5rem, 1fr) auto;
    min-height: 15rem;
  }

  .place {
    cursor: crosshair;
    touch-action: pan-y;
  }

  .head {
    z-index: 3;
    left: -0.07rem;
    top: 0.4rem;
    bottom: 1.7rem;
    width: 0.14rem;
    background: var(--brass);
  }

  ul {
    min-height: 2.7rem;
  }

  li svg {
    width: 1.6rem;
    height: 0.6rem;
  }

  li path {
    fill: none;
    stroke-width: 3;
  }

  .place :global(.u-select) {
    background: color-mix(in srgb, var(--blue) 24%, transparent);
  }

  .place :global(.u-cursor-x) {
    border-right: 1px dashed var(--ink);
  }
</style>
