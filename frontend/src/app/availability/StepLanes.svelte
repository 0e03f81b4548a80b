<!-- The lanes of the Services that have an outage in a step of a lesson or scene. They give way if the picture needs the room. -->
<script lang="ts">
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { lessonSource } from '../../teaching/lessonSource.svelte';
  import { t } from '../../text/index.svelte';
  import { lanesOf, outagesOfStep } from './lanes';
  import ServiceLane from './ServiceLane.svelte';

  const MOST = 3;
  const read = (from: Pick<typeof store, 'table'>, endNs: number) => ({
    services: [...from.table('availability').values()],
    downtimes: [...from.table('downtime').values()],
    endNs,
  });
  const step = $derived(lessonSource.playback?.step);
  const last = $derived(store.stepTables.at(-1));
  /** Known from the step's end, so that the picture keeps its size when an outage begins. */
  const outages = $derived(step && last ? outagesOfStep(read(last, step.to_ns), step.from_ns, MOST) : null);
  const now = $derived(outages ? lanesOf(read(store, store.ns), outages.window, Infinity) : []);
  const occasion = $derived([store.prepared, settings.width, settings.height, settings.language].join());
  let crowdedIn = $state('');

  function watchPicture(lanes: HTMLElement): () => void {
    void occasion;
    const main = lanes.closest('main')!;
    const look = () => main.querySelector('[data-fits=false]') && (crowdedIn = occasion);
    const observer = new MutationObserver(look);
    observer.observe(main, { subtree: true, attributeFilter: ['data-fits'] });
    const frame = requestAnimationFrame(look);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }
</script>

{#if outages && crowdedIn !== occasion}
  <section class="lanes grid pad-4-8" aria-label={t('service.lanes')} data-testid="step-lanes" {@attach watchPicture}>
    {#each outages.lanes as lane (lane.service)}
      {const sofar = $derived(
        now.find(({ service }) => service === lane.service) ?? {
          ...lane,
          toNs: lane.fromNs,
          downtimes: [],
        },
      )}
      <ServiceLane lane={{ ...sofar, name: `Service ${lane.name}` }} window={outages.window} isStill />
    {/each}
  </section>
{/if}

<style>
  .lanes {
    --name-width: auto;
    grid-auto-rows: 1.6rem;
    padding-inline: var(--space-16);
  }

  .lanes:has(> :global(:nth-child(2))) {
    --name-width: min(11rem, 40vw);
  }
</style>
