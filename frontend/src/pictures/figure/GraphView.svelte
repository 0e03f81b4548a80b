<script lang="ts">
  /** The browser lays out the columns; then they are measured, and the arrows are drawn between them. */
  import { untrack } from 'svelte';
  import type { Arrow, Graph } from '../../wire';
  import ArrowLabel from './ArrowLabel.svelte';
  import ArrowLine from './ArrowLine.svelte';
  import { useFit } from './fit.svelte';
  import { middle, type Point, type Rect, rectIn } from './geometry';
  import { idsOf, provideJoins } from './joins';
  import { placesOf } from './places';
  import Reserved from './Reserved.svelte';
  import { gapOf, routeArrows } from './routes';
  import Things from './Things.svelte';
  import { isUnseen } from '../../parts/Unseen.svelte';

  const { graph, versions }: { graph: Graph; versions: readonly (Graph | undefined)[] } = $props();
  const [fit, isSeen] = [useFit(), !isUnseen()];
  const OBSTACLES = '.fig-box, .fig-border > .top :is(.fig-title, .fig-line, .countdown), .fig-border > .fig-line, .fig-border > .fig-versions > .fig-line';
  let root = $state<HTMLElement>();
  let ways = $state.raw(new Map<string, Point[]>());

  /** A column is known by a thing that it has in the last version. */
  function columnsOf(each: Graph | undefined) {
    const last = (versions.findLast(Boolean) ?? graph).columns.map((column) => column.flatMap(idsOf));
    const all = (each?.columns ?? []).map((items, at) => ({ items, at, known: last.findIndex((ids) => items.some(({ id }) => ids.includes(id))) }));
    const keepsOrder = each?.columns.length === last.length || all.some(({ known }, at) => known >= 0 && all.slice(0, at).some((other) => other.known >= known));
    return all.filter(({ items }) => items.length > 0).map(({ items, at, known }) => ({ items, id: keepsOrder ? `${at}` : known < 0 ? `other ${at}` : `${known}` }));
  }
  const columns = $derived(placesOf(columnsOf(graph), versions.map(columnsOf), ({ id }) => id));

  /** `version`: its place among `versions`; -1 for the present one. A thing can be in another column in each. */
  function arrowsOf(each: Graph | undefined, version: number) {
    const columnOf = new Map(columns.flatMap(({ now, versions: all }, at) => ((version < 0 ? now : all[version])?.items ?? []).flatMap(idsOf).map((id) => [id, at] as const)));
    const seen = new Map<string, number>();
    return (each?.arrows ?? []).filter(({ source, target }) => columnOf.has(source) && columnOf.has(target)).map((arrow: Arrow) => {
      const ends = `${arrow.source}>${arrow.target}`;
      seen.set(ends, (seen.get(ends) ?? 0) + 1);
      return { arrow, key: `${ends} ${seen.get(ends)}`, from: columnOf.get(arrow.source)!, to: columnOf.get(arrow.target)! };
    });
  }
  /** Those that are still to come are routed too, so that the others keep their ways. */
  const arrows = $derived(placesOf(arrowsOf(graph, -1), versions.map(arrowsOf), ({ key }) => key, ({ from, to }) => `${from} ${to}`).map((place) => {
    const { arrow, from, to } = place.now ?? place.versions.findLast(Boolean)!;
    return { arrow, from, to, gap: gapOf(from, to), key: place.id, isShown: !!place.now, all: place.versions.map((each) => each?.arrow) };
  }));

  const endsWith = (side: number) => new Set(arrows.flatMap(({ arrow, from, to }) => [...(Math.sign(to - from) === side ? [arrow.source] : []), ...(Math.sign(from - to) === side ? [arrow.target] : [])]));
  const joins = $derived({ before: endsWith(-1), after: endsWith(1), within: endsWith(0) });
  provideJoins(() => joins);

  /** Routes go from left to right; on a phone the graph is turned. */
  const turned = <T extends Point>(value: T): T => (fit.upright ? { ...value, x: value.y, y: value.x } : value);
  const turnedRect = (rect: Rect): Rect => (fit.upright ? { x: rect.y, y: rect.x, w: rect.h, h: rect.w } : rect);

  function measure(graphElement: HTMLElement): void {
    const all = (selector: string, within = graphElement) => [...within.querySelectorAll<HTMLElement>(selector)];
    const rectOf = (element: HTMLElement) => turnedRect(rectIn(element, graphElement));
    const places = all('[data-place]').flatMap((place) => (JSON.parse(place.dataset['place']!) as string[]).map((id) => [id, rectOf(place)] as const));
    const things = new Map([...places, ...all('[data-thing]').map((thing) => [thing.dataset['thing']!, rectOf(thing)] as const)]);
    const labels = new Map(all('[data-label]').map((label) => [label.dataset['label'], label]));
    const wanted = arrows.map(({ arrow, from, to, key }) => {
      const { w, h } = rectOf(labels.get(key)!);
      const head = arrow.head && !arrow.faint ? [arrow.tone, arrow.refused, arrow.thick].join() : '';
      return { from: { id: arrow.source, rect: things.get(arrow.source)!, column: from }, to: { id: arrow.target, rect: things.get(arrow.target)!, column: to }, w, h, head, isThick: arrow.thick };
    });
    const measured = all('[data-column]').map((column) => ({ rect: rectOf(column), items: all(':scope > *', column).map(rectOf) }));
    const found = routeArrows(wanted, measured, { obstacles: all(OBSTACLES).map(rectOf), frames: all('.fig-border').map(rectOf), height: fit.upright ? graphElement.offsetWidth : graphElement.offsetHeight, em: fit.em });
    const moves = arrows.map(({ key }, index) => ({ label: labels.get(key)!, to: turned(found[index]!.label), from: middle(rectIn(labels.get(key)!, graphElement)) }));
    // A label beside an arrow in the last column goes to its other side if there is no room.
    for (const { label, to } of moves) if (to.x + label.offsetWidth / 2 > graphElement.offsetWidth + fit.em) to.x -= label.offsetWidth + fit.em;
    for (const { label, from, to } of moves) label.style.translate = `${to.x - from.x}px ${to.y - from.y}px`;
    ways = new Map(arrows.map(({ key }, index) => [key, found[index]!.points.map(turned)]));
  }

  $effect(() => {
    void fit.layouts;
    untrack(() => root && isSeen && measure(root));
  });
</script>

{#snippet label({ arrow, isShown, all }: (typeof arrows)[number])}
  <Reserved now={isShown ? arrow : null} versions={all}>{#snippet children(arrow)}<div class="grid"><ArrowLabel {arrow} /></div>{/snippet}</Reserved>
{/snippet}

<div class={['graph relative flex middle', { upright: fit.upright, 'in-rows': fit.upright && fit.tightness === 0 }]} bind:this={root}>
  {#each columns as column, index (column.id)}
    {#if index > 0}
      {const here = $derived(arrows.filter(({ gap }) => gap === index - 1))}
      <div class={['gap flex items-center middle', { 'has-thick': here.some(({ arrow, all }) => [arrow, ...all].some((each) => each?.thick)), 'empty-gap': !arrows.some(({ from, to }) => Math.min(from, to) < index && index <= Math.max(from, to)) }]} style:--labels={here.filter(({ arrow, all }) => [arrow, ...all].some((each) => each?.label)).length || 1}>
        {#each here as each (each.key)}<div class="label relative" data-label={each.key}>{@render label(each)}</div>{/each}
      </div>
    {/if}
    <div class={['things flex middle', { 'joined-items': arrows.some(({ from, to }) => from === index && to === index), 'has-arrows': arrows.some(({ from, to }) => (from === index) !== (to === index)) }]} data-column>
      <Things now={column.now?.items ?? []} versions={column.versions.map((each) => each?.items)} />
    </div>
  {/each}
  <svg class="fig-lines cover h-full w-full no-pointer" aria-hidden="true">
    {#each arrows.filter(({ isShown }) => isShown) as { arrow, key, gap } (key)}
      {const points = $derived(ways.get(key))}
      {#if points}<ArrowLine {arrow} {points} bend={gap < 0 ? undefined : fit.upright ? 'y' : 'x'} />{/if}
    {/each}
  </svg>
  {#each arrows.filter(({ gap }) => gap < 0) as each (each.key)}<div class="label fig-loose" data-label={each.key}>{@render label(each)}</div>{/each}
</div>

<style>
  .things {
    flex: none;
    flex-direction: column;
    gap: var(--item-gap, 0.9em);
  }

  .joined-items {
    --item-gap: 2.7em;
  }

  .gap {
    flex: 1 0 auto;
    flex-direction: column;
    gap: 0.35em;
    max-width: calc(var(--label-width, 12em) + 5em);
    padding: 0 1.3em;
  }

  .graph:not(.upright) > .gap:not(.empty-gap) {
    min-width: min-content;
  }

  .gap:has(:global(.fig-label)) {
    padding: 0 2.1em;
  }

  .gap.empty-gap {
    max-width: 2em;
    padding: 0 0.4em;
  }

  .label {
    z-index: 1;
  }

  .label :global(.fig-label) {
    place-self: center;
  }

  .upright {
    --label-width: 9em;
    flex-direction: column;
  }

  .upright > :is(.things, .gap) {
    flex-flow: row wrap;
    max-width: none;
  }

  .upright > .things:not(.joined-items) {
    column-gap: 0.6em;
  }

  /* Where they do not, arrows need a way past them. */
  .upright:not(.in-rows) > .things.has-arrows:has(> :global(:nth-child(2))) {
    padding-inline: 1em;
  }

  /* As long as there is room, things with arrows stand side by side: then no arrow has to pass another's box. */
  .in-rows > .things.has-arrows,
  .in-rows :global(.fig-border.has-arrows > .items:not(:has(.fig-border))) {
    flex-wrap: nowrap;
  }

  .upright :global(.fig-border > .items) {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 0.55em 0.3em;
  }

  .upright :global(.fig-border.joined-items > .items) {
    gap: 1.5em;
  }

  /* A border whose arrows go down stands below its other neighbours, so that no arrow seems to come from them. */
  .upright :global(.items > :is(.from-below, :has(.from-below))) {
    order: 1;
  }

  /* Titles leave the way to the arrows: they stand at the bottom, or leave a lane on their left. */
  .upright :global(.fig-border.from-above:not(.from-below) > .top) {
    order: 1;
  }

  .upright :global(.fig-border.from-above.from-below > .top) {
    margin: 0 0 0.4em 1.2em;
  }

  .upright :global(.fig-border.from-above.from-below:has(.fig-border) > .top) {
    margin: 0 0 0 1.8em;
  }

  .upright :global(:is(.fig-box:not(.round), .fig-border)) {
    padding-inline: 0.4em;
  }

  .upright :global(.fig-box > .fig-title) {
    flex-wrap: wrap;
    justify-content: center;
    gap: 0 0.3em;
    font-size: 1em;
  }

  .upright :global(.fig-box > .fig-title.has-spaces) {
    white-space: normal;
  }

  .upright :global(.fig-box > :is(.fig-line:not(.mono), .fig-chips)) {
    width: auto;
  }

  .upright > .gap:not(.empty-gap) {
    --label-width: clamp(5em, 90vw / var(--labels) - 0.5em, 9em);
    min-height: min-content;
    max-height: 9em;
    padding: 0.8em 0;
  }

  .upright > .gap:has(:global(.fig-label)) {
    padding: 1.2em 0;
  }

  .upright > .gap.has-thick {
    padding: 2.2em 0;
  }

  /* Labels are drawn side by side, so the type must be small enough for that. */
  .upright > .gap:not(:has(> :nth-child(5))) {
    flex-wrap: nowrap;
  }

  /* Three or more have their numbers above their words, and long names wrap. */
  .upright > .gap:has(> :nth-child(3)) :global(.fig-label) {
    --name-breaks: inline;
    flex-direction: column;
    gap: 0;
    padding-inline: 0;
    text-align: center;
  }

  .upright > .empty-gap {
    padding: 0.3em;
  }
</style>
