<!-- A lane for each Service, on the timeline's scale. In a branch, the lanes of the run that it has left stand above its own. -->
<script lang="ts">
  import { settings } from '../../settings/settings.svelte';
  import { t } from '../../text/index.svelte';
  import { timeZoom } from '../timezoom.svelte';
  import { earlier } from './earlier.svelte';
  import { lanesOf } from './lanes';
  import ServiceLane from './ServiceLane.svelte';
  import { shownAvailability } from './shown.svelte';

  const room = $derived(settings.phone ? 1 : 4);
  const own = $derived(lanesOf(shownAvailability(), timeZoom.window, room));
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
    style:--rows={own.length > room ? rows + 0.4 : rows}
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
