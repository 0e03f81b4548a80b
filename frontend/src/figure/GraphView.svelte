<script lang="ts">
  /** The browser lays out the columns; then they are measured, and the arrows are drawn between them. */
  import { untrack } from 'svelte';
  import type { Border, Box, Graph } from '../wire';
  import ArrowLabel from './ArrowLabel.svelte';
  import ArrowLine from './ArrowLine.svelte';
  import BorderView from './BorderView.svelte';
  import BoxView from './BoxView.svelte';
  import { useFit } from './fit.svelte';
  import { middle, type Point, type Rect, rectIn } from './geometry';
  import { gapOf, routeArrows } from './routes';

  const { graph }: { graph: Graph } = $props();
  const fit = useFit();
  let root = $state<HTMLElement>();
  let ways = $state.raw(new Map<string, Point[]>());

  const idsOf = (item: Box | Border): string[] => [item.id, ...(item.type === 'border' ? item.items.flatMap(idsOf) : [])];
  const columns = $derived(graph.columns.filter((column) => column.length > 0));
  const columnOf = $derived(new Map(columns.flatMap((column, index) => column.flatMap(idsOf).map((id) => [id, index] as const))));
  const arrows = $derived.by(() => {
    const seen = new Map<string, number>();
    return graph.arrows.flatMap((arrow) => {
      const [from, to, ends] = [columnOf.get(arrow.source), columnOf.get(arrow.target), `${arrow.source}>${arrow.target}`];
      seen.set(ends, (seen.get(ends) ?? 0) + 1);
      return from === undefined || to === undefined ? [] : [{ arrow, from, to, gap: gapOf(from, to), key: `${ends} ${seen.get(ends)}` }];
    });
  });

  /** Routes go from left to right; on a phone the graph is turned. */
  const turned = <T extends Point>(value: T): T => (fit.upright ? { ...value, x: value.y, y: value.x } : value);
  const turnedRect = (rect: Rect): Rect => (fit.upright ? { x: rect.y, y: rect.x, w: rect.h, h: rect.w } : rect);

  function measure(graphElement: HTMLElement): void {
    const all = (selector: string, within = graphElement) => [...within.querySelectorAll<HTMLElement>(selector)];
    const rectOf = (element: HTMLElement) => turnedRect(rectIn(element, graphElement));
    const things = new Map(all('[data-thing]').map((thing) => [thing.dataset['thing'], rectOf(thing)]));
    const labels = new Map(all('[data-label]').map((label) => [label.dataset['label'], label]));
    const wanted = arrows.map(({ arrow, from, to, key }) => {
      const { w, h } = rectOf(labels.get(key)!);
      return { from: { id: arrow.source, rect: things.get(arrow.source)!, column: from }, to: { id: arrow.target, rect: things.get(arrow.target)!, column: to }, w, h };
    });
    const measured = all('[data-column]').map((column) => ({ rect: rectOf(column), items: all(':scope > *', column).map(rectOf) }));
    const found = routeArrows(wanted, measured, fit.upright ? graphElement.offsetWidth : graphElement.offsetHeight, fit.em);
    const moves = arrows.map(({ key }, index) => ({ label: labels.get(key)!, to: turned(found[index]!.label), from: middle(rectIn(labels.get(key)!, graphElement)) }));
    // A label beside an arrow in the last column goes to its other side if there is no room.
    for (const { label, to } of moves) if (to.x + label.offsetWidth / 2 > graphElement.offsetWidth + fit.em) to.x -= label.offsetWidth + fit.em;
    for (const { label, from, to } of moves) label.style.translate = `${to.x - from.x}px ${to.y - from.y}px`;
    ways = new Map(arrows.map(({ key }, index) => [key, found[index]!.points.map(turned)]));
  }

  $effect(() => {
    void fit.layouts;
    untrack(() => root && measure(root));
  });
</script>

<div class="graph relative flex middle" class:upright={fit.upright} bind:this={root}>
  {#each columns as column, index (index)}
    {#if index > 0}
      {@const here = arrows.filter(({ gap }) => gap === index - 1)}
      <div class="gap flex items-center middle" class:empty-gap={!arrows.some(({ from, to }) => Math.min(from, to) < index && index <= Math.max(from, to))}>
        {#each here as { arrow, key } (key)}<div class="label relative" data-label={key}><ArrowLabel {arrow} /></div>{/each}
      </div>
    {/if}
    <div class="things flex middle" class:joined-items={arrows.some(({ from, to }) => from === index && to === index)} data-column>
      {#each column as item (item.id)}
        {#if item.type === 'box'}<BoxView box={item} />{:else}<BorderView border={item} />{/if}
      {/each}
    </div>
  {/each}
  <svg class="fig-lines cover h-full w-full no-pointer" aria-hidden="true">
    {#each arrows as { arrow, key, gap } (key)}
      {@const points = ways.get(key)}
      {#if points}<ArrowLine {arrow} {points} bend={gap < 0 ? undefined : fit.upright ? 'y' : 'x'} />{/if}
    {/each}
  </svg>
  {#each arrows.filter(({ gap }) => gap < 0) as { arrow, key } (key)}<div class="label fig-loose" data-label={key}><ArrowLabel {arrow} /></div>{/each}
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

  .upright {
    --label-width: 9em;
    flex-direction: column;
  }

  .upright > :is(.things, .gap) {
    flex-flow: row wrap;
    max-width: none;
  }

  .upright > .gap:not(.empty-gap) {
    max-height: 9em;
    padding: 1.4em 0;
  }

  .upright > .empty-gap {
    padding: 0.3em;
  }
</style>
