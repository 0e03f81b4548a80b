<script lang="ts">
  import { instantAt, shareOf, type Window } from '../../model/timebar';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import { earlier } from './earlier.svelte';
  import { downtimeAt, type Lane, wordingsOf } from './lanes';
  import LaneTrack from './LaneTrack.svelte';

  /** `isStill`: it cannot be clicked. */
  const { lane, window, isStill = false }: { lane: Lane; window: Window; isStill?: boolean } = $props();
  /** The share of the lane by which a click may miss a short outage. */
  const NEAR = 0.02;
  let track = $state<HTMLElement>();
  const name = $derived(lane.isEarlier ? t('service.earlier', { name: lane.name }) : lane.name);

  /** A key opens the latest outage. */
  function open(event: MouseEvent): void {
    const { x, width } = track!.getBoundingClientRect();
    const isPointed = event.detail > 0 && event.clientX >= x;
    const downtime = isPointed
      ? downtimeAt(lane, instantAt(window, (event.clientX - x) / width), NEAR * (window.toNs - window.fromNs))
      : lane.downtimes.at(-1);
    if (lane.isEarlier) store.goTo(earlier.parent);
    else if (downtime && store.ns < (downtime.until_ns ?? Infinity)) store.backToLive();
    route.choose(
      downtime ? { kind: 'downtime', id: downtime.id } : { kind: 'object', id: `object/services/${lane.service}` },
    );
  }
</script>

<svelte:element
  this={isStill ? 'div' : 'button'}
  role={isStill ? 'img' : undefined}
  class={['lane grid items-center', { earlier: lane.isEarlier }]}
  aria-label={[name, ...lane.downtimes.slice(-1).map((each) => wordingsOf(lane, each)[0])].join(': ')}
  data-testid="lane-{lane.isEarlier ? 'earlier-' : ''}{lane.service}"
  onclick={isStill ? undefined : open}
>
  <span class="name clip weight-600">{name}</span>
  <span class="track grid relative rounded-small on-chip" bind:this={track}>
    <LaneTrack {lane} {window} />
    {#if !store.live}<i class="head absolute" style:left="{100 * Math.max(0, shareOf(window, store.ns))}%"></i>{/if}
  </span>
</svelte:element>

<style>
  .lane {
    grid-template-columns: var(--name-width, 9rem) minmax(0, 1fr);
    gap: var(--name-gap, var(--space-8));
  }

  .name {
    text-align: right;
  }

  button:hover .name {
    color: var(--brass);
  }

  .earlier .name {
    color: var(--muted);
  }

  .track {
    height: 1.35rem;
  }

  .head {
    inset-block: 0;
    width: 0.1rem;
    background: var(--brass);
  }
</style>
