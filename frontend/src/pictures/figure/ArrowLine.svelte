<script lang="ts">
  /** An arrow in an SVG. At the cinematic pace it is drawn from its start. It ends with a head, or with a cross where it was refused. */
  import { store } from '../../state/store.svelte';
  import type { Arrow } from '../../wire';
  import { useFit } from './fit.svelte';
  import { pathOf, type Point } from './geometry';
  import { hueOf } from './tones';

  const { arrow, points, bend }: { arrow: Arrow; points: readonly Point[]; bend?: 'x' | 'y' } = $props();
  const fit = useFit();
  const end = $derived(points.at(-1)!);
  const before = $derived(points.findLast(({ x, y }) => x !== end.x || y !== end.y) ?? end);
  const angle = $derived(Math.atan2(end.y - before.y, end.x - before.x));
  const tip = $derived(fit.em * (arrow.thick ? 1.7 : 1));
  const short = $derived(arrow.head || arrow.refused ? tip * 0.5 : 0);
  const path = $derived(pathOf([...points.slice(0, -1), { x: end.x - Math.cos(angle) * short, y: end.y - Math.sin(angle) * short }], bend));
  const dashed = $derived(arrow.dashed || arrow.refused);
  const width = $derived(fit.em * (arrow.thick ? 0.5 : arrow.faint || arrow.tone === 'plain' ? 0.1 : 0.17));
</script>

<g style:color={arrow.faint ? 'var(--line-strong)' : hueOf(arrow.tone)} stroke="currentcolor" stroke-linecap={arrow.thick ? 'butt' : undefined} data-arrow="{arrow.source}>{arrow.target}" data-refused={arrow.refused}>
  {#if dashed}<path d={path} stroke-width={width} stroke-dasharray="{fit.em * 0.3} {fit.em * 0.42}" />{:else}<path class={{ drawn: store.pace.mode === 'cinematic' }} d={path} stroke-width={width} pathLength="1" />{/if}
  <g class={{ late: !dashed && store.pace.mode === 'cinematic' }} transform="translate({end.x} {end.y}) rotate({(angle * 180) / Math.PI}) scale({tip / 10})">
    {#if arrow.refused}
      <circle cx="-6" r="7.5" fill="var(--ground)" stroke-width="1.4" /><path d="M-9.2 -3.2l6.4 6.4m0 -6.4l-6.4 6.4" stroke-width="1.7" />
    {:else if arrow.head}<path d="M-0.5 0l-7.5 -4.2v8.4z" fill="currentcolor" stroke="none" />{/if}
  </g>
</g>

<style>
  .drawn {
    animation: draw 450ms ease-out;
  }

  .late {
    animation: appear 300ms step-end;
  }

  @keyframes appear {
    from {
      opacity: 0;
    }
  }

  @keyframes draw {
    from {
      stroke-dasharray: 0 1;
    }

    to {
      stroke-dasharray: 1 0;
    }
  }
</style>
