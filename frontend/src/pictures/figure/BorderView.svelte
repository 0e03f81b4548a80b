<script lang="ts">
  import type { Snippet } from 'svelte';
  import { on } from 'svelte/events';
  import Countdown from '../../parts/Countdown.svelte';
  import { localize } from '../../text/index.svelte';
  import type { Border } from '../../wire';
  import { attributeOf } from './addresses';
  import { useFit } from './fit.svelte';
  import { idsOf, useJoins } from './joins';
  import LineView from './LineView.svelte';
  import { line } from './make';
  import Opener from './Opener.svelte';
  import { placesOf } from './places';
  import Reserved from './Reserved.svelte';
  import Things from './Things.svelte';
  import { hueOf } from './tones';

  /** `children`: drawn instead of its items, above the title. `isAbsent`: it only keeps its room. */
  const {
    border,
    versions = [],
    isAbsent = false,
    children,
  }: { border: Border; versions?: readonly (Border | undefined)[]; isAbsent?: boolean; children?: Snippet } = $props();
  const fit = useFit();
  const last = $derived(versions.findLast(Boolean) ?? border);
  const [items, allItems] = $derived([isAbsent ? [] : border.items, versions.map((each) => each?.items)]);
  const narrow = $derived(
    last.items.some((item) => item.type === 'border' && item.items.length > 1)
      ? 1
      : (last.items.length === 3 && last.per_row === 1 ? 3 : 2) - fit.tightness,
  );
  const perRow = $derived(
    Math.max(1, Math.min(placesOf(items, allItems, ({ id }) => id).length, fit.upright ? narrow : last.per_row)),
  );
  const joins = useJoins();
  const inside = $derived([border, ...versions].flatMap((each) => each?.items.flatMap(idsOf) ?? []));
  const [fromAbove, fromBelow] = $derived(
    (['before', 'after'] as const).map((side) => inside.some((id) => joins?.()[side].has(id))),
  );
  const isJoined = $derived(
    [border, ...versions].some(
      (each) => (each?.items ?? []).filter((item) => idsOf(item).some((id) => joins?.().within.has(id))).length > 1,
    ),
  );
  const names = $derived(
    isAbsent ? {} : { 'data-thing': border.id, 'data-tone': border.tone, ...attributeOf(border.address) },
  );

  /** Its empty room is a target too: a presenter's buttons may cover its title. */
  function openOnClick(element: HTMLElement): () => void {
    const open = ({ target }: Event) =>
      (target as Element).closest('button, [data-thing]') === element &&
      element.querySelector<HTMLElement>(':scope > .top button')?.click();
    return on(element, 'click', open);
  }
</script>

<div
  class={[
    'fig-border',
    border.tone,
    {
      dashed: border.dashed,
      faint: border.faint,
      unseen: isAbsent,
      'from-above': fromAbove,
      'from-below': fromBelow,
      'has-arrows': fromAbove || fromBelow,
      'joined-items': isJoined,
    },
  ]}
  style:--hue={hueOf(border.tone)}
  {...names}
  {@attach openOnClick}
>
  {@render children?.()}
  <div class="top grid">
    <Reserved now={border} versions={versions.map((each) => each && { ...each, items: [] })}>
      {#snippet children({ address, title, tone, state, faint })}
        <div class="lines column">
          <div class="head relative flex wrapping between items-center">
            <Opener {address} name={localize(title)} />
            <span class={['fig-title', { hue: tone !== 'plain' }]}>
              <span>
                {#each localize(title).split(' ') as word, at (at)}{at > 0 ? ' ' : ''}<span class="nowrap">
                    {word}
                  </span>{/each}
              </span>
            </span>
            {#if state}<LineView line={line(state, { tone })} />{/if}
          </div>
          {#if !faint}<Countdown {address} />{/if}
        </div>
      {/snippet}
    </Reserved>
  </div>
  {#if !children}<div class="items grid" style:grid-template-columns="repeat({perRow}, auto)">
      <Things now={items} versions={allItems} />
    </div>{/if}
  <Reserved now={border.note} versions={versions.map((each) => each?.note)}>
    {#snippet children(note)}<span class="fig-line hue weight-600">{localize(note)}</span>{/snippet}
  </Reserved>
</div>

<style>
  .lines {
    gap: 0.45em;
  }

  .head {
    gap: 0 0.6em;
    min-height: 24px;
    border-radius: 0.3em;
  }

  .items {
    flex: 1;
    align-content: start;
    gap: 0.55em;
  }

  .joined-items > .items {
    gap: var(--item-gap);
  }
</style>
