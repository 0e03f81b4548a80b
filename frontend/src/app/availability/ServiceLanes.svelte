<!-- A lane for each Service, on the timeline's scale. In a branch, the lanes of the run that it has left stand above its own. -->
<script lang="ts">
  import { drawer } from '../../state/drawer.svelte';
  import { present } from '../../state/present.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import { side } from '../side.svelte';
  import { timeZoom } from '../timezoom.svelte';
  import { earlier } from './earlier.svelte';
  import { hasTrouble, lanesOf } from './lanes';
  import ServiceLane from './ServiceLane.svelte';

  const LOW_REM = 50;
  const isCramped = $derived(settings.phone || drawer.open || settings.height < LOW_REM * settings.rem || side.under);
  const room = $derived(isCramped ? 1 : 4);
  /** While an animation is behind the run, the records do not tell yet when an outage ends. */
  const knownNs = $derived(store.live && store.isBehind ? store.ns : store.endNs);
  const all = $derived(
    lanesOf(
      { services: present.all('availability'), downtimes: present.all('downtime'), endNs: knownNs },
      timeZoom.window,
      room,
    ),
  );
  const own = $derived(isCramped && !earlier.run ? all.filter(hasTrouble) : all);
  const before = $derived(
    earlier.run
      ? lanesOf(earlier.run, timeZoom.window, room, true)
          .filter(({ downtimes }) => downtimes.some(({ state }) => state === 'down'))
          .slice(0, 1)
      : [],
  );
  const rows = $derived(room + before.length);

  $effect(() => earlier.follow());
</script>

{#if own.length > 0}
  <section
    class="lanes grid"
    style:--rows={own.length > room && !isCramped ? rows + 0.4 : rows}
    aria-label={t('service.lanes')}
    data-testid="service-lanes"
  >
    {#each [...before, ...own] as lane (`${lane.isEarlier} ${lane.service}`)}<ServiceLane
        {lane}
        window={timeZoom.window}
      />{/each}
  </section>
{/if}

<style>
  .lanes {
    --lane: max(24px, 1.6rem);
    grid-auto-rows: var(--lane);
    max-height: calc(var(--rows) * var(--lane));
    overflow: hidden auto;
    scrollbar-width: none;
  }

  :global([data-phone]) .lanes {
    --lane: var(--touch);
  }
</style>
