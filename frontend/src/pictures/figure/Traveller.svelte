<!-- A dot that travels along a line once, whenever `beat` grows. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { reducedMotion } from '../../settings/settings.svelte';
  import type { Point } from './geometry';
  import { hueOf, type Tone } from './tones';

  const {
    points,
    beat,
    tone,
    faint = false,
  }: { points: readonly Point[]; beat: number; tone: Tone; faint?: boolean } = $props();
  const TRAVEL_MS = 600;
  let dot = $state<HTMLElement>();
  let travelled = untrack(() => beat);

  function travel(element: HTMLElement): void {
    if (reducedMotion() || points.length < 2 || element.getAnimations().length > 0) return;
    let length = 0;
    const stops = points.map(
      (point, at) =>
        (length += Math.hypot(point.x - (points[at - 1] ?? point).x, point.y - (points[at - 1] ?? point).y)),
    );
    if (length > 0)
      element.animate(
        points.map(({ x, y }, at) => ({
          translate: `${x}px ${y}px`,
          offset: stops[at]! / length,
          opacity: faint ? 0.5 : 1,
        })),
        TRAVEL_MS,
      );
  }

  $effect(() => {
    if (beat > travelled) untrack(() => dot && travel(dot));
    travelled = beat;
  });
</script>

<i
  class={['absolute circle no-pointer', { faint }]}
  style:background={hueOf(tone)}
  data-testid="traveller"
  bind:this={dot}
></i>

<style>
  i {
    --size: 0.75em;
    top: calc(var(--size) / -2);
    left: calc(var(--size) / -2);
    width: var(--size);
    height: var(--size);
    opacity: 0;
  }

  .faint {
    --size: 0.5em;
  }
</style>
