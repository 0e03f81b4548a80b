<!-- Draws opened applications side by side, each caller to the left of what it calls. -->
<script lang="ts">
  import ArrowLine from '../../pictures/figure/ArrowLine.svelte';
  import '../../pictures/figure/figure.css';
  import { Fit, provideFit } from '../../pictures/figure/fit.svelte';
  import type { Point } from '../../pictures/figure/geometry';
  import { arrow } from '../../pictures/figure/make';
  import { settings } from '../../settings/settings.svelte';
  import { t } from '../../text/index.svelte';
  import { styleOf } from '../overview/layout/rects';
  import { planOf, type Room, typeSize, wayOf } from './columnLayout';
  import type { Column } from './columns';
  import { NO_SEATS, seatsOf } from './columnSeats';
  import ItemView from './ItemView.svelte';
  import type { ApplicationMap } from './map';
  import type { Ends } from './mapLayout';
  import Roads from './Roads.svelte';

  /** `room`: in rem. */
  const { columns, map, room }: { columns: Column[]; map: ApplicationMap; room: Room } = $props();
  const fit = provideFit(new Fit());
  let seated = NO_SEATS;
  // Counts change with every request, and move nothing.
  const endsText = $derived(JSON.stringify(map.roads.map(({ source, target }) => [source, target])));
  const columnsText = $derived(JSON.stringify(columns));
  const ends = $derived(JSON.parse(endsText) as Ends[]);
  const shown = $derived(JSON.parse(columnsText) as Column[]);
  const seats = $derived.by(() => (seated = seatsOf(seated, shown, ends)));
  const size = $derived(typeSize(room, shown.length));
  const em = $derived(size * settings.rem);
  const plans = $derived(planOf(shown, seats, { w: room.w / size, h: room.h / size }));
  const inPixels = (points: readonly Point[]) => points.map(({ x, y }) => ({ x: x * em, y: y * em }));
  const ways = $derived(ends.map((each) => inPixels(wayOf(plans, seats, each))));

  $effect.pre(() => {
    fit.em = em;
  });
</script>

<section
  class="figure relative h-full"
  style:font-size="{em}px"
  aria-label={t('view.applications')}
  data-testid="figure"
>
  {#each plans as { id, frames, items } (id)}
    <div style={map.paints[id]} data-testid="application-column" data-application={id}>
      {#each frames as frame (frame.id)}<div
          class="frame absolute {frame.role}"
          style={styleOf(frame.rect)}
        ></div>{/each}
      {#each items as placed (placed.item.id)}<ItemView {...placed} />{/each}
    </div>
  {/each}
  <svg class="fig-lines cover h-full w-full no-pointer" aria-hidden="true">
    {#each plans as { id, feeds } (id)}
      {const isCalled = $derived(map.roads.some(({ target, count }) => target === id && count > 0))}
      {#each feeds as { source, target, answers, points } (target)}
        <ArrowLine
          arrow={arrow(source, target, { tone: !answers ? 'bad' : isCalled ? 'pink' : 'plain', refused: !answers })}
          points={inPixels(points)}
        />
      {/each}
    {/each}
  </svg>
  <Roads roads={map.roads} {ways} />
</section>

<style>
  .figure {
    font-variant-ligatures: no-contextual;
  }

  .frame {
    border: max(1px, 0.08em) solid color-mix(in srgb, var(--app) 60%, transparent);
    border-radius: 0.55em;
  }

  .workload {
    border: max(2px, 0.12em) solid var(--app);
    border-radius: 0.8em;
    background: color-mix(in srgb, var(--app) 9%, transparent);
  }

  .retired {
    border-color: var(--line-strong);
    border-style: dashed;
  }
</style>
