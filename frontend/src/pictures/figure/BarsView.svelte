<script lang="ts">
  import { localize } from '../../text/index.svelte';
  import type { Bar, Bars, Pin } from '../../wire';
  import AxisLabels from './AxisLabels.svelte';
  import { labelPlaces } from './barLabels';
  import { useFit } from './fit.svelte';
  import { clamp } from './geometry';
  import LineView from './LineView.svelte';
  import Opener from './Opener.svelte';
  import { placesOf, widest } from './places';
  import Reserved from './Reserved.svelte';
  import { hueOf } from './tones';

  /** `halved`: another panel stands beside it. */
  const { bars, versions, halved }: { bars: Bars; versions: readonly (Bars | undefined)[]; halved: boolean } = $props();
  const fit = useFit();
  const room = $derived(fit.upright ? 19 : halved ? 15 : 30);
  const axis = $derived(widest(bars, versions, ({ low, high }) => [low, high]));
  /** Rows with one name are told apart by their order. */
  const named = (each: Bars | undefined) => (each?.rows ?? []).map((row, at, all) => ({ ...row, id: `${localize(row.title)} ${all.slice(0, at).filter(({ title }) => localize(title) === localize(row.title)).length}` }));
  const share = (value: number) => clamp((value - axis.low) / (axis.high - axis.low || 1), 0, 1);
  const placed = (pins: readonly Pin[]) => pins.map((pin) => ({ ...pin, at: share(pin.at) }));

  function drawn(row: Pick<Bar, 'stretches' | 'pins'> = { stretches: [], pins: [] }) {
    const shares = row.stretches.map((each) => ({ ...each, start: share(each.start), end: share(each.end), text: localize(each.label) }));
    const pins = placed(row.pins);
    const places = labelPlaces(shares, shares.map(({ text }) => text), room, pins.map(({ at }) => at));
    const stretches = shares.map((each, index) => ({ ...each, place: places[index]! }));
    const below = stretches.filter(({ place }) => place === 'below').map(({ start, end, label, tone }): Pin => ({ at: (start + end) / 2, label, tone, symbol: '' }));
    return { stretches, pins, labels: [...below, ...pins] };
  }
</script>

<div class={['bars grid', { upright: fit.upright }]} style:--room="{room}em" style:--rows={Math.max(bars.rows.length, ...versions.map((each) => each?.rows.length ?? 0))}>
  <div class="axis"><AxisLabels pins={placed(bars.rules)} versions={versions.map((each) => each?.rules)} /></div>
  {#each placesOf(named(bars), versions.map(named), ({ id }) => id) as { now: row, versions: all }, index (index)}
    {const { stretches, pins, labels } = $derived(drawn(row))}
    {const allLabels = $derived(all.map((each) => drawn(each).labels))}
    {const raised = $derived(!fit.upright && [labels, ...allLabels].flat().some(({ label }) => label))}
    <div class={['name relative', { raised, muted: row?.faint }]} data-thing={row && `bar ${index}`}>
      {#if row}<Opener address={row.address} name={localize(row.title)} />{/if}
      <Reserved now={row} versions={all.map((each) => each && { kind: each.kind, title: each.title, faint: each.faint })}>
        {#snippet children({ kind, title, faint })}<div class="words">{#if kind}<span class="fig-line muted">{localize(kind)}</span>{/if}<span class={['title fig-line', { 'weight-650': !faint }]}>{localize(title)}</span></div>{/snippet}
      </Reserved>
    </div>
    <div class="lane relative column middle">
      {#each placed(bars.rules) as rule, at (at)}<i class="rule absolute" style:left="{rule.at * 100}%" style:--hue={hueOf(rule.tone)}></i>{/each}
      <div class={['track relative', { unseen: !row, 'has-stretches': [row, ...all].some((each) => each?.stretches.length) }]}>
        {#each stretches as { start, end, text, tone, hollow, place }, at (at)}
          <span class={['stretch absolute flex items-center middle', { hollow }]} style:left="{start * 100}%" style:width="{(end - start) * 100}%" style:--hue={hueOf(row?.faint ? 'plain' : tone)}>
            {#if text && place !== 'below'}<span class="nowrap weight-650 {place}">{text}</span>{/if}
          </span>
        {/each}
        {#each pins as pin, at (at)}<i class="pin absolute circle" style:left="{pin.at * 100}%" style:--hue={hueOf(pin.tone)}></i>{/each}
      </div>
      <AxisLabels pins={labels} versions={allLabels} />
    </div>
    <div class={['result', { raised }]}><Reserved now={row?.result} versions={all.map((each) => each?.result)}>{#snippet children(line)}<LineView {line} />{/snippet}</Reserved></div>
  {/each}
  <div class="axis"><AxisLabels pins={placed(axis.ticks)} versions={versions.map((each) => each?.ticks)} /></div>
</div>

<style>
  .bars {
    grid-template-columns: auto minmax(var(--room), 1fr) auto;
    align-content: center;
    align-items: center;
    column-gap: 0.8em;
  }

  .axis,
  .lane {
    grid-column: 2;
    min-width: min-content;
  }

  .name {
    --line-width: 21em;
    grid-column: 1;
    padding-block: 0.15em;
  }

  /* Level with the track, which has labels below it. */
  .raised {
    margin-bottom: 1.3em;
  }

  .title {
    font-size: 1.1em;
  }

  .lane {
    align-self: stretch;
    padding-block: 0.4em;
  }

  .track {
    height: 1.8em;
    background: linear-gradient(var(--line), var(--line)) center / 100% 0.1em no-repeat;
  }

  :global([data-tall] .panel:only-child) .has-stretches {
    height: clamp(1.8em, 11em / var(--rows), 4.5em);
  }

  .stretch {
    top: 0;
    bottom: 0;
    min-width: 0.35em;
    border: 0.08em solid var(--ground);
    border-radius: 0.3em;
    background: var(--hue);
    color: var(--ground);
    transition: width 300ms, left 300ms;
  }

  .hollow {
    border: 0.11em dashed var(--hue);
    background: color-mix(in srgb, var(--hue) 10%, var(--card));
    color: var(--hue);
  }

  .after,
  .before {
    position: absolute;
    padding-inline: 0.4em;
    background: var(--ground);
    color: var(--hue);
  }

  .after {
    left: calc(100% + 0.1em);
  }

  .before {
    right: calc(100% + 0.1em);
  }

  .pin {
    top: calc(50% - 0.55em);
    width: 1.1em;
    height: 1.1em;
    margin-left: -0.55em;
    border: 0.14em solid var(--ground);
    background: var(--hue);
  }

  .rule {
    top: 0;
    bottom: 0;
    border-left: 0.16em solid var(--hue);
  }

  .upright {
    --label-width: 19em;
    min-width: var(--room);
    grid-template-columns: minmax(0, 1fr) auto;
    grid-auto-flow: dense;
  }

  .upright > :is(.axis, .lane) {
    grid-column: 1 / -1;
  }

  .upright > .name {
    padding-block: 0;
  }

  .upright > .lane {
    padding-block: 0.1em;
  }

  .upright .track {
    height: 1.4em;
  }

  .upright .words {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: 0.5em;
  }

  .upright > .result {
    grid-column: 2;
  }

  .upright .name :global(.fig-line) {
    max-width: 22em;
  }
</style>
