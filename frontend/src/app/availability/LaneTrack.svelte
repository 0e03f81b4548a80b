<script lang="ts">
  import { shareOf, type Window } from '../../model/timebar';
  import { widthOf } from '../../parts/ends';
  import { toneOf } from '../../pictures/services/services';
  import { settings } from '../../settings/settings.svelte';
  import type { DowntimeRecord } from '../../wire';
  import { type Lane, wordingsOf } from './lanes';

  const { lane, window }: { lane: Lane; window: Window } = $props();
  const LETTER_REM = 0.58;
  let width = $state(0);
  const pixelOf = (ns: number) => Math.round(Math.min(1, Math.max(0, shareOf(window, ns))) * width);
  const wordsOf = (downtime: DowntimeRecord, pixels = Infinity) =>
    wordingsOf(lane, downtime).find((text) => widthOf(text) * settings.rem * LETTER_REM < pixels) ?? '';
</script>

<span class="track relative" bind:clientWidth={width}>
  <i
    class="up absolute rounded-small"
    style:left="{pixelOf(lane.fromNs)}px"
    style:width="{pixelOf(lane.toNs) - pixelOf(lane.fromNs)}px"
  ></i>
  {#each lane.downtimes as downtime (downtime.id)}
    {const pixels = $derived(pixelOf(downtime.until_ns ?? lane.toNs) - pixelOf(downtime.from_ns))}
    <span
      class={[
        'downtime',
        toneOf(downtime),
        'centered absolute nowrap overflow-hidden weight-600 rounded-small',
        { hollow: downtime.because !== '' || downtime.is_starting, starting: downtime.is_starting },
      ]}
      style:left="{pixelOf(downtime.from_ns)}px"
      style:width="{pixels}px"
      title={wordsOf(downtime)}
      data-testid="downtime"
      data-state={downtime.is_starting ? 'starting' : downtime.state}
    >
      {wordsOf(downtime, pixels)}
    </span>
  {/each}
</span>

<style>
  .track > * {
    top: 0;
    bottom: 0;
  }

  .up {
    background: color-mix(in srgb, var(--ok) 35%, var(--card));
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
</style>
