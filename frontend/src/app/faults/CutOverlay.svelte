<script lang="ts">
  import { fault } from '../../actions/actions';
  import { t } from '../../text/index.svelte';
  import { type Cut, cutOf, type Place, type Point } from './cutting';
  import { faultPanel } from '../../state/panel.svelte';

  let overlay = $state<SVGSVGElement>();
  let from = $state<Point | null>(null);
  let to = $state<Point | null>(null);
  let places = $state.raw<Place[]>([]);
  const cut = $derived<Cut | null>(from && to ? cutOf(places, from, to) : null);

  /** The hosts on the two sides of the cut, as it would be if the pointer were released now. */
  const sides = $derived(cut?.kind === 'split' ? cut.groups : cut ? [[cut.a], [cut.b]] : []);
  /** Farther than any screen is wide. */
  const FAR = 8000;

  function placesOnStage(): Place[] {
    const origin = overlay!.getBoundingClientRect();
    const found = new Map<string, HTMLElement>();
    const stage = document.querySelector<HTMLElement>('[data-testid="stage"]');
    for (const card of stage?.querySelectorAll<HTMLElement>('[data-host]') ?? []) found.set(card.dataset['host'] ?? '', card);
    // The stage draws a host with a single process as that process.
    for (const part of stage?.querySelectorAll<HTMLElement>('[data-component]') ?? []) {
      const name = part.dataset['component']?.split('/')[0] ?? '';
      if (!found.has(name)) found.set(name, part);
    }
    return [...found].map(([name, card]) => {
      const box = card.getBoundingClientRect();
      return { name, left: box.left - origin.left, top: box.top - origin.top, right: box.right - origin.left, bottom: box.bottom - origin.top };
    });
  }

  function pointOf(event: PointerEvent): Point {
    const origin = overlay!.getBoundingClientRect();
    return { x: event.clientX - origin.left, y: event.clientY - origin.top };
  }

  function end(): void {
    if (cut?.kind === 'link') void fault({ fault: 'cut-link', host: cut.a, peer: cut.b });
    if (cut?.kind === 'split') void fault({ fault: 'partition', groups: cut.groups });
    if (cut) faultPanel.cutting = false;
    from = to = null;
  }
</script>

<!-- The fault panel does the same by keyboard. -->
<svg
  class="cutting cover h-full w-full"
  role="presentation"
  bind:this={overlay}
  data-testid="cut-overlay"
  onpointerdown={(event) => { places = placesOnStage(); from = to = pointOf(event); overlay!.setPointerCapture(event.pointerId); }}
  onpointermove={(event) => { if (from) to = pointOf(event); }}
  onpointerup={end}
>
  {#if from && to}
    {#if cut?.kind === 'split'}
      <g transform="translate({from.x} {from.y}) rotate({(Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI})">
        {#each [-FAR, 0] as y, side (side)}<rect class="half side-{side}" x={-FAR} {y} width={2 * FAR} height={FAR} />{/each}
        <line x1={-FAR} x2={FAR} />
      </g>
    {/if}
    {#each sides as names, side (side)}
      {#each places.filter(({ name }) => names.includes(name)) as { name, left, top, right, bottom } (name)}
        <rect class="host side-{side}" x={left} y={top} width={right - left} height={bottom - top} rx="12" data-testid="cut-side-{side}" data-name={name} />
      {/each}
    {/each}
    <line x1={from.x} y1={from.y} x2={to.x} y2={to.y} class={{ certain: cut !== null }} />
  {/if}
</svg>
<p class="hint weight-600 absolute no-pointer on-card-high pad-6-16" role="status">
  {cut?.kind === 'link' ? t('faults.cutLink', { a: cut.a, b: cut.b }) : cut?.kind === 'split' ? t('faults.cutSplit', { left: cut.groups[0].length, right: cut.groups[1].length }) : t('faults.cutHint')}
</p>

<style>
  .cutting {
    z-index: 25;
    cursor: crosshair;
    touch-action: none;
    user-select: none;
    background: color-mix(in srgb, var(--red) 5%, transparent);
  }

  line {
    stroke: var(--red);
    stroke-width: 3;
    stroke-dasharray: 10 8;
    opacity: 0.6;
  }

  .side-0 {
    color: var(--teal);
  }

  .side-1 {
    color: var(--orange);
    stroke-dasharray: 12 6;
  }

  .half,
  .host {
    fill: currentcolor;
    fill-opacity: 0.12;
  }

  .host {
    stroke: currentcolor;
    stroke-width: 4;
  }

  .certain {
    opacity: 1;
    stroke-width: 5;
  }

  .hint {
    z-index: 26;
    left: 50%;
    top: 0.75rem;
    border: var(--stroke) solid var(--red);
    border-radius: var(--radius-pill);
    translate: -50% 0;
  }
</style>
