<script lang="ts">
  import { instantAt, shareOf, type Window } from '../../model/timebar';
  import { widthOf } from '../../parts/ends';
  import { toneOf, troubleText } from '../../pictures/services/services';
  import { settings } from '../../settings/settings.svelte';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { secondsText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import type { DowntimeRecord } from '../../wire';
  import { earlier } from './earlier.svelte';
  import { downtimeAt, type Lane } from './lanes';

  /** `isStill`: it cannot be clicked. */
  const { lane, window, isStill = false }: { lane: Lane; window: Window; isStill?: boolean } = $props();
  /** The share of the lane by which a click may miss a short outage. */
  const NEAR = 0.02;
  const LETTER_REM = 0.58;
  let track = $state<HTMLElement>();
  let width = $state(0);
  const name = $derived(lane.isEarlier ? t('service.earlier', { name: lane.name }) : lane.name);
  const pixelOf = (ns: number) => Math.round(Math.min(1, Math.max(0, shareOf(window, ns))) * width);

  /** The longest of its texts that fits. */
  function wordsOf(downtime: DowntimeRecord, pixels = Infinity): string {
    const time = secondsText((downtime.until_ns ?? lane.toNs) - downtime.from_ns);
    const parts = [
      troubleText(downtime),
      time,
      ...(downtime.failed > 0 ? [t('service.failed', { count: downtime.failed })] : []),
    ];
    return (
      [parts.join(' · '), parts.slice(0, 2).join(' · '), time].find(
        (text) => widthOf(text) * settings.rem * LETTER_REM < pixels,
      ) ?? ''
    );
  }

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
  class="lane grid items-center"
  class:earlier={lane.isEarlier}
  aria-label={[name, ...lane.downtimes.slice(-1).map((each) => wordsOf(each))].join(': ')}
  data-testid="lane-{lane.isEarlier ? 'earlier-' : ''}{lane.service}"
  onclick={isStill ? undefined : open}
>
  <span class="name clip weight-600">{name}</span>
  <span class="track relative rounded-small on-card" bind:this={track} bind:clientWidth={width}>
    <i
      class="up absolute rounded-small"
      style:left="{pixelOf(lane.fromNs)}px"
      style:width="{pixelOf(lane.toNs) - pixelOf(lane.fromNs)}px"
    ></i>
    {#each lane.downtimes as downtime (downtime.id)}
      {@const pixels = pixelOf(downtime.until_ns ?? lane.toNs) - pixelOf(downtime.from_ns)}
      <span
        class="downtime {toneOf(downtime)} centered absolute nowrap overflow-hidden weight-600 rounded-small"
        class:hollow={downtime.because !== '' || downtime.is_starting}
        class:starting={downtime.is_starting}
        style:left="{pixelOf(downtime.from_ns)}px"
        style:width="{pixels}px"
        title={wordsOf(downtime)}
        data-testid="downtime"
        data-state={downtime.is_starting ? 'starting' : downtime.state}
      >
        {wordsOf(downtime, pixels)}
      </span>
    {/each}
    {#if !store.live}<i class="head absolute" style:left="{pixelOf(store.ns)}px"></i>{/if}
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

  .track > * {
    top: 0;
    bottom: 0;
  }

  .up {
    background: color-mix(in srgb, var(--ok) 50%, var(--card));
  }

  .downtime {
    min-width: 0.2rem;
    background: var(--hue);
    color: var(--on-red);
    font-variant-numeric: tabular-nums;
    line-height: 1;
  }

  .bad {
    --hue: var(--red);
    --ink-of-hue: var(--red-ink);
  }

  .wait {
    --hue: var(--amber);
    --ink-of-hue: var(--amber);
  }

  .starting {
    --hue: var(--grey);
    --ink-of-hue: var(--muted);
  }

  .hollow {
    outline: var(--stroke) solid var(--hue);
    outline-offset: calc(-1 * var(--stroke));
    background: color-mix(in srgb, var(--hue) 14%, var(--card));
    color: var(--ink-of-hue);
  }

  .head {
    width: 0.1rem;
    background: var(--brass);
  }
</style>
