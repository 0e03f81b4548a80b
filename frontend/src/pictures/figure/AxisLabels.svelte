<script lang="ts">
  /** Labels along an axis, each as near to its place as the others allow. `at` goes from 0 to 1; upright axes from the top. */
  import { localize } from '../../text/index.svelte';
  import type { Pin } from '../../wire';
  import { useFit } from './fit.svelte';
  import { rectIn, spread } from './geometry';
  import Reserved from './Reserved.svelte';
  import Sign from './Sign.svelte';
  import { hueOf, signOf } from './tones';

  const { pins, versions = [], upright = false }: { pins: readonly Pin[]; versions?: readonly (readonly Pin[] | undefined)[]; upright?: boolean } = $props();
  const fit = useFit();
  const withLabels = (all: readonly Pin[] = []) => (all.some(({ label }) => label) ? all.filter(({ label }) => label) : null);
  const labelled = $derived(withLabels(pins));
  let root = $state<HTMLElement>();

  $effect(() => {
    void fit.layouts;
    const axis = labelled && root?.querySelector<HTMLElement>('.labels:not(.unseen > *)');
    if (!axis) return;
    const labels = [...axis.children] as HTMLElement[];
    const spans = labels.map((label) => rectIn(label, axis)).map(({ x, y, w, h }) => (upright ? { start: y, size: h } : { start: x, size: w }));
    const length = upright ? axis.offsetHeight : axis.offsetWidth;
    const wraps = !upright && labels.some((label) => label.offsetTop > labels[0]!.offsetTop + label.offsetHeight / 2);
    spread(spans.map(({ size }, index) => ({ at: (labelled?.[index]?.at ?? 0) * length, size })), 0, length).forEach((at, index) => {
      const by = wraps ? 0 : at - spans[index]!.start - spans[index]!.size / 2;
      labels[index]!.style.translate = upright ? `0 ${by}px` : `${by}px 0`;
    });
  });
</script>

<div class={['grid', { 'h-full': upright }]} bind:this={root}>
  <Reserved now={labelled} versions={versions.map(withLabels)}>
    {#snippet children(all)}
      <div class={['labels relative flex items-start', { upright, wrapping: fit.upright && !upright }]}>
        {#each all as pin, index (index)}
          <span class={['fig-label rigid', { 'weight-400': pin.tone === 'plain' }]} style:--hue={hueOf(pin.tone)}><Sign name={pin.symbol || signOf(pin.tone)} />{localize(pin.label)}</span>
        {/each}
      </div>
    {/snippet}
  </Reserved>
</div>

<style>
  .upright {
    flex-direction: column;
    height: 100%;
  }
</style>
