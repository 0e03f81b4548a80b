<script lang="ts">
  import type { Arrow, Lanes } from '../../wire';
  import ArrowLabel from './ArrowLabel.svelte';
  import BoxView from './BoxView.svelte';
  import { useFit } from './fit.svelte';
  import { distinct, placesOf } from './places';
  import Reserved from './Reserved.svelte';
  import Sign from './Sign.svelte';
  import { hueOf } from './tones';

  const { lanes, versions }: { lanes: Lanes; versions: readonly (Lanes | undefined)[] } = $props();
  const fit = useFit();
  const MOST_SPACED = 8;
  const heads = $derived(placesOf(lanes.lanes, versions.map((each) => each?.lanes), ({ id }) => id));
  /** A lane has two columns of the grid; its line is between them. */
  const lineOf = (id: string) => 2 * heads.findIndex(({ now, versions: all }) => [now, ...all].some((lane) => lane?.id === id)) + 2;
  /** On a phone a label has a row of its own, above its arrow. */
  const perRow = $derived(fit.upright ? 2 : 1);
  const rowsOf = (each: Lanes | undefined) => (each?.arrows ?? []).filter(({ source, target }) => [source, target].every((id) => each!.lanes.some((lane) => lane.id === id)));
  const rows = $derived(placesOf(rowsOf(lanes), versions.map(rowsOf), (_, index) => `${index}`));
</script>

{#snippet message(arrow: Arrow, index: number, unseen: boolean)}
  {const [from, to] = $derived([lineOf(arrow.source), lineOf(arrow.target)])}
  {const row = $derived((index + 1) * perRow + 1)}
  {#if fit.upright}
    <div class={['said flex', { unseen, note: from === to }]} style:grid-area="{row - 1} / 1 / span 1 / -1" style:--hue={hueOf(arrow.tone)} style:--at={(from + to - 2) / 4 / heads.length}><ArrowLabel {arrow} /></div>
  {/if}
  {#if from === to}
    {#if !fit.upright}<div class={['note flex middle', { unseen }]} style:grid-area="{row} / {from - 1} / span 1 / span 2" style:--hue={hueOf(arrow.tone)}><ArrowLabel {arrow} /></div>{/if}
  {:else}
    <div class={['message relative flex middle', { unseen, back: to < from, dashed: arrow.dashed || arrow.refused }]} style:grid-area="{row} / {Math.min(from, to)} / span 1 / {Math.max(from, to)}" style:--hue={arrow.faint ? 'var(--line-strong)' : hueOf(arrow.tone)} data-arrow={unseen ? undefined : `${arrow.source}>${arrow.target}`}>
      {#if !fit.upright}<ArrowLabel {arrow} />{/if}
      {#if arrow.refused}<span class="end refused absolute circle on-ground flex"><Sign name="cross" /></span>{:else if arrow.head}<i class="end tip absolute"></i>{/if}
    </div>
  {/if}
{/snippet}

<div class={['lanes grid', { upright: fit.upright, dense: !fit.upright && rows.length > MOST_SPACED, crowded: fit.upright && heads.length > 3 }]} style:grid-template="auto repeat({rows.length * perRow}, auto) 0.4em / repeat({2 * heads.length}, minmax(min-content, 1fr))" style:--air="{Math.max(0, Math.min(1.1, (11 - rows.length) * 0.16))}em">
  {#each heads as head, index (head.id)}
    <div class="head grid" style:grid-column="{2 * index + 1} / span 2"><Reserved now={head.now} versions={head.versions}>{#snippet children(box)}<BoxView {box} />{/snippet}</Reserved></div>
    <i class={['lifeline', { unseen: !head.now, hub: head.now && head.now.tone !== 'plain' && heads.filter(({ now }) => now?.tone !== 'plain').length === 1 }]} style:--hue={hueOf(head.now?.tone ?? 'plain')} style:grid-column={2 * index + 2}></i>
  {/each}
  {#each rows as { now, versions: all }, index (index)}
    {#each distinct(all) as [key, arrow] (key)}{@render message(arrow, index, true)}{/each}
    {#if now}{@render message(now, index, false)}{/if}
  {/each}
</div>

<style>
  .lanes {
    --label-width: 26em;
    align-content: center;
    --line-width: 11em;
    row-gap: calc(0.05em + var(--air));
  }

  .upright {
    --label-width: 20em;
    --line-width: 6.6em;
    row-gap: 0.25em;
  }

  .upright .head {
    padding-inline: 0.1em;
  }

  .upright .head :global(.fig-box) {
    padding-inline: 0.3em;
  }

  .upright .head :global(:is(.fig-title, .fig-line)) {
    flex-wrap: wrap;
    justify-content: center;
    min-width: min-content;
    max-width: 6.6em;
    font-size: 1em;
    white-space: normal;
  }

  .crowded .head :global(.fig-box) {
    writing-mode: vertical-rl;
    padding: 0.3em 0.2em;
  }

  /* The free room is divided so that the label stands above its arrow. */
  .said::before {
    content: '';
    flex: var(--at);
  }

  .said::after {
    content: '';
    flex: calc(1 - var(--at));
  }

  .head {
    grid-row: 1;
    justify-content: center;
    padding: 0 0.25em 0.2em;
  }

  .lifeline {
    grid-row: 2 / -1;
    border-left: 0.1em solid var(--line-strong);
  }

  /* The only lane with a colour is the one that all is about. */
  .hub {
    width: 1.1em;
    margin-left: -0.55em;
    border: 0;
    border-radius: 0.3em;
    background: color-mix(in srgb, var(--hue) 45%, transparent);
  }

  .note {
    align-self: center;
    padding-inline: 0.2em;
  }

  .note > :global(.fig-label) {
    flex: none;
    max-width: min(var(--label-width), 15em);
    padding-block: 0;
    border: 0.09em solid var(--hue);
  }

  .message {
    align-self: end;
    padding: 0 0.9em;
    border-bottom: 0.16em solid var(--hue);
  }

  .message > :global(.fig-label) {
    width: auto;
    padding-block: 0;
  }

  .dashed {
    border-bottom-style: dashed;
  }

  .end {
    right: 0;
    bottom: -0.5em;
  }

  .back .end {
    right: auto;
    left: 0;
    scale: -1 1;
  }

  /* Without room between the rows, a label stands in its line, near the sender. */
  .dense .message {
    align-self: center;
    justify-content: start;
    padding-inline: 0.6em 1.1em;
    border-bottom-width: 0;
  }

  .dense .back {
    justify-content: end;
    padding-inline: 1.1em 0.6em;
  }

  .dense .message::before {
    content: '';
    position: absolute;
    inset: calc(50% - 0.08em) 0 auto;
    border-bottom: 0.16em var(--hue);
    border-bottom-style: inherit;
  }

  .dense .end {
    bottom: 50%;
    translate: 0 50%;
  }

  .tip {
    width: 0.8em;
    height: 0.84em;
    background: var(--hue);
    clip-path: polygon(0 0, 100% 50%, 0 100%);
  }

  .refused {
    bottom: -0.8em;
    padding: 0.1em;
    border: 0.12em solid var(--hue);
  }
</style>
