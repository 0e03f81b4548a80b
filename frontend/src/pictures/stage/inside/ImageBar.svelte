<script lang="ts">
  import { bytesText, durationText } from '../../../text/format';
  import { t } from '../../../text/index.svelte';
  import type { PartOf } from './items';

  /** An image's layers side by side; their widths show their sizes. */
  const { image, largest }: { image: PartOf<'image'>; largest: number } = $props();
  const name = $derived(image.image.replace(/^docker\.io\/(library\/)?/, ''));
</script>

<div class="image grid min-w-0 gap-4" data-testid="image">
  <div class="head flex between gap-12"><b class="mono clip" title={image.image}>{name}</b><span class="mono">{bytesText(image.size_bytes)}</span></div>
  <div class="layers flex gap-4" style:width="{Math.max(20, (100 * image.size_bytes) / largest)}%">
    {#each image.layers as layer (layer.digest)}
      <span class={['rounded-small', { kept: !layer.fetched }]} style:flex-grow={layer.size_bytes} title={`sha256:${layer.digest} · ${bytesText(layer.size_bytes)}`}></span>
    {/each}
  </div>
  <p class="muted">{t('inside.layers', { count: image.layers.length })}: {image.layers.map((layer) => bytesText(layer.size_bytes)).join(' + ')} · {t('inside.pulledIn', { time: durationText(image.duration_ns) })}{#if image.layers.some((layer) => !layer.fetched)}{' · '}{t('inside.layersKept', { count: image.layers.filter((layer) => !layer.fetched).length })}{/if}</p>
</div>

<style>
  .image {
    grid-template-columns: minmax(0, 1fr);
  }

  .image {
    padding: var(--space-6) 0;
  }

  .layers {
    height: 1.25rem;
  }

  .layers span {
    flex-basis: 0.5rem;
    background: var(--orange);
  }

  .layers span:nth-child(2) {
    background: color-mix(in srgb, var(--orange) 72%, var(--card));
  }

  .layers span:nth-child(n + 3) {
    background: color-mix(in srgb, var(--orange) 50%, var(--card));
  }

  .layers .kept {
    border: var(--stroke) dashed var(--orange);
    background: none;
  }
</style>
