<script lang="ts">
  import type { ProxyPart } from '../../../generated/records';
  import { settings } from '../../../settings/settings.svelte';
  import { t } from '../../../text/index.svelte';

  const { proxy }: { proxy: ProxyPart } = $props();
  /** Modes with the same cost share a line, so each has its own dashes and width. */
  const LOOKS = [
    { colour: 'var(--pink)', dash: '', width: 3 },
    { colour: 'var(--blue)', dash: '3 18', width: 11 },
    { colour: 'var(--teal)', dash: '', width: 7 },
    { colour: 'var(--ink)', dash: '6 6', width: 2.5 },
    { colour: 'var(--violet)', dash: '3 21', width: 15 },
  ];

  let width = $state(0);
  const rem = $derived(settings.rem);
  const height = $derived(14 * rem);
  const box = $derived({ left: 4.5 * rem, right: width - 2.5 * rem, top: rem, bottom: height - 3.6 * rem });
  // Both axes are logarithmic, so that this cluster and one with thousands of Services fit.
  const decades = $derived(Math.max(1, Math.ceil(Math.log10(Math.max(...proxy.services)))));
  const ticks = $derived(Array.from({ length: decades + 1 }, (_, i) => 10 ** i));
  const x = (services: number) => box.left + ((box.right - box.left) * Math.log10(services)) / decades;
  const y = (steps: number) => box.bottom - ((box.bottom - box.top) * Math.log10(steps)) / decades;
  const text = (count: number) => count.toLocaleString('en');
  const lines = $derived(
    proxy.costs.map((cost, i) => ({
      mode: cost.mode,
      look: LOOKS[i % LOOKS.length]!,
      points: cost.steps.map((steps, at) => ({ steps, services: proxy.services[at]! })).sort((a, b) => a.services - b.services),
    })),
  );
  const here = $derived(proxy.services[0] ?? 1);
  const label = $derived(lines.map((line) => `${line.mode}: ${line.points.map((point) => `${text(point.services)} → ${text(point.steps)}`).join(', ')}`).join('; '));
</script>

<div class="min-w-0 overflow-hidden" data-testid="proxy-costs" bind:clientWidth={width}>
  <svg width="100%" {height} role="img" aria-label={label}>
    {#each ticks as tick (tick)}
      <path class="rule" d="M{box.left} {y(tick)}H{box.right}M{x(tick)} {box.top}V{box.bottom}" />
      <text x={box.left - 0.6 * rem} y={y(tick)} text-anchor="end" dominant-baseline="middle">{text(tick)}</text>
      <text x={x(tick)} y={box.bottom + 1.5 * rem} text-anchor="middle">{text(tick)}</text>
    {/each}
    <text x={(box.left + box.right) / 2} y={height - 0.4 * rem} text-anchor="middle">{t('inside.services')}</text>
    <path class="here" d="M{x(here)} {box.top}V{box.bottom}" />
    <text x={x(here) + 0.4 * rem} y={box.top + 1.3 * rem}>{t('inside.thisCluster', { count: text(here) })}</text>
    {#each lines as { mode, look, points } (mode)}
      <polyline points={points.map((point) => `${x(point.services)},${y(point.steps)}`).join(' ')} style:stroke={look.colour} stroke-width={look.width} stroke-dasharray={look.dash} />
    {/each}
  </svg>
  <ul class="flex wrapping gap-0-16">
    {#each lines as { mode, look } (mode)}
      <li class={['inline-aligned mono gap-6', { 'weight-600': mode === proxy.mode, muted: mode !== proxy.mode }]}>
        <svg width="30" height="10" aria-hidden="true"><path d="M0 5H30" style:stroke={look.colour} stroke-width={look.width} stroke-dasharray={look.dash} /></svg>
        {mode}
      </li>
    {/each}
  </ul>
</div>

<style>
  text {
    fill: var(--muted);
  }

  polyline {
    fill: none;
  }

  .rule {
    stroke: var(--line);
  }

  .here {
    stroke: var(--brass);
    stroke-width: 2;
  }
</style>
