<!-- Draws a map of applications. Those that are joined to no other stand below it. -->
<script lang="ts">
  import BoxView from '../../pictures/figure/BoxView.svelte';
  import { Fit } from '../../pictures/figure/fit.svelte';
  import Fitted from '../../pictures/figure/Fitted.svelte';
  import { t } from '../../text/index.svelte';
  import type { ApplicationMap } from './map';
  import { type Ends, inOneColumn, layered, PLACE } from './mapLayout';
  import Roads from './Roads.svelte';

  const { map }: { map: ApplicationMap } = $props();
  const fit = new Fit();
  let [width, height] = $state([0, 0]);
  // Counts change with every request, and move nothing.
  const endsText = $derived(JSON.stringify(map.roads.map(({ source, target }) => [source, target])));
  const placesText = $derived(JSON.stringify(map.places));
  const ends = $derived(JSON.parse(endsText) as Ends[]);
  const joined = $derived([...new Set(ends.flat())].sort());
  const isLow = $derived(!fit.upright && fit.tightness > 0);
  const least = $derived(fit.upright ? inOneColumn(joined, ends) : layered(joined, ends, undefined, fit.tightness));
  const layout = $derived(
    fit.upright ? least : layered(joined, ends, { w: width / fit.em, h: height / fit.em }, fit.tightness),
  );
  const ways = $derived(layout.ways.map((way) => way.map(({ x, y }) => ({ x: x * fit.em, y: y * fit.em }))));
  const bend = $derived(fit.upright ? undefined : 'x');
  const places = $derived(JSON.parse(placesText) as ApplicationMap['places']);
</script>

<Fitted
  content={placesText + endsText}
  label={t('view.applications')}
  most={1.4}
  {fit}
  tightens={(room) => !fit.upright && (fit.tightness === 0 || room.scrollWidth > room.clientWidth)}
  tightest={2}
  load={places.length}
>
  <div
    class={['room relative', { low: isLow }]}
    style:min-width="{least.w}em"
    style:min-height="{least.h}em"
    data-testid="application-map"
    bind:clientWidth={width}
    bind:clientHeight={height}
  >
    <div class="map absolute" style:width="{layout.w}em" style:height="{layout.h}em">
      <Roads roads={map.roads} {ways} {bend} />
      {#each places as box (box.id)}
        {const rect = $derived(layout.rects.get(box.id))}
        {#if rect}<div
            class="place grid absolute"
            style={map.paints[box.id]}
            style:left="{rect.x}em"
            style:top="{rect.y}em"
            style:width="{rect.w}em"
            style:height="{rect.h}em"
          >
            <BoxView {box} />
          </div>{/if}
      {/each}
    </div>
  </div>
  <div class="loose flex wrapping middle">
    {#each places.filter(({ id }) => !layout.rects.has(id)) as box (box.id)}<div
        class="place grid"
        style={map.paints[box.id]}
        style:min-width="{PLACE.w}em"
      >
        <BoxView {box} />
      </div>{/each}
  </div>
</Fitted>

<style>
  .room {
    flex: 1;
  }

  .map {
    inset: 0;
    margin: auto;
  }

  :global(.measuring) .map {
    display: none;
  }

  .loose {
    gap: 0.5em;
  }

  .loose:has(.place) {
    margin-top: 1em;
  }

  .place :global(.fig-box) {
    gap: 0;
    min-width: 0;
    padding: 0.1em 0.3em 0.1em 0.6em;
  }

  .place :global(.fig-box)::after {
    position: absolute;
    inset: 0.2em auto 0.2em 0.15em;
    width: 0.32em;
    border-radius: 0.2em;
    background: var(--app, none);
    content: '';
  }

  .place :global(.fig-title) {
    font-size: 1em;
  }

  .place :global(.fig-line) {
    min-width: 0;
    max-width: 100%;
  }

  .place :global(.fig-line > span) {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  /* The state keeps its sign and its colour; its words are left to the panel. */
  .low :global(.fig-box) {
    flex-direction: row-reverse;
    gap: 0.3em;
    padding-block: 0;
  }

  .low :global(.fig-line) {
    flex: none;
  }

  .low :global(.fig-title) {
    display: block;
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }

  .low :global(.fig-box > :is(.muted, .fig-line) > span),
  .low :global(.fig-box > .muted),
  .place :global(.countdown) {
    display: none;
  }
</style>
