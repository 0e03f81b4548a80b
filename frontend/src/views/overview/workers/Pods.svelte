<!-- The Pods of a worker, each in its slot. -->
<script lang="ts">
  import type { Rect } from '../../../pictures/figure/geometry';
  import { styleOf } from '../layout/rects';
  import { useMap } from '../map.svelte';
  import PodView from './PodView.svelte';

  const { worker, area }: { worker: string; area: Rect } = $props();
  const map = useMap();
  const { pods, form, slots } = $derived(map.seatsOf(worker));
  const isCutOff = $derived(map.machines.get(worker)?.isCutOff ?? false);
</script>

<div class="pods absolute no-pointer" style={styleOf(area)} data-pods={form.level}>
  {#each pods.filter(({ uid }) => uid !== map.played.travelling) as pod (pod.uid)}
    <PodView {pod} {form} at={slots.indexOf(pod.uid)} {isCutOff} />
  {/each}
</div>

<style>
  .pods > :global(.thing) {
    align-items: stretch;
    padding: 0 0.2em 0 0.65em;
    border-radius: 0.45em;
    line-height: 1.2;
    text-align: start;
    pointer-events: auto;
  }

  .pods > :global(.thing.subject:is(.ok, .unknown)) {
    border-color: var(--app);
    outline: 1px solid var(--app);
  }

  .pods > :global(.thing.dot.ok.faint) {
    opacity: 0.45;
  }

  .pods > :global(.thing.followed) {
    box-shadow: 0 0 0 0.2em color-mix(in srgb, var(--hue) 45%, transparent);
  }

  .pods > :global(.thing.dot) {
    align-items: center;
    padding: 0;
    border-radius: 25%;
  }

  /* A dot in trouble differs in shape too, and keeps its application's colour at its foot. */
  .pods > :global(.thing.dot:not(.ok)) {
    border-style: solid;
    border-radius: 50%;
    box-shadow: 0 -0.2em var(--app) inset;
  }

  .pods > :global(.thing.dot.ok) {
    border-color: var(--app);
    background: color-mix(in srgb, var(--app) 35%, var(--card));
  }

  .pods > :global(.thing.dot.small.ok) {
    border: 0;
    background: var(--pattern), color-mix(in srgb, var(--app) 50%, var(--card));
  }

  /* During a rollout, the dots of the old version are hollow. */
  .pods > :global(.thing.dot.ok.old) {
    border: 0.1em dashed var(--app);
    background: var(--card);
  }

  /* Among hundreds, only a full colour stands out. */
  .pods > :global(.thing.dot.small:is(.bad, .wait)) {
    z-index: 1;
    min-width: 0.7em;
    min-height: 0.7em;
    background: var(--hue);
    box-shadow: 0 0.15em var(--app);
    outline: none;
  }

  .pods :global(.small:is(.bad, .wait) .fig-sign) {
    stroke: var(--card);
  }

  .pods :global(.dot .fig-sign) {
    max-height: 100%;
  }
</style>
