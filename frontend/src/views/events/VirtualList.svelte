<script lang="ts" generics="R extends { event: number; t_ns: number }">
  import { type Snippet, untrack } from 'svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import { countUntil, indexOf } from './pages';

  interface Props {
    rows: readonly R[];
    /** The height of a row in rem. */
    height: number;
    label: string;
    testid: string;
    selected: number | null;
    following: boolean;
    /** Whether the newest row is loaded. */
    atEnd: boolean;
    /** Whether the page shows the present. Only then can the list follow new rows. */
    live: boolean;
    row: Snippet<[R]>;
    onselect: (row: R) => void;
    onolder: () => void;
    onnewer: () => void;
  }
  let { rows, height, label, testid, selected, following = $bindable(), atEnd, live, row, onselect, onolder, onnewer }: Props = $props();

  const OVERSCAN = 8;
  const NEAR_ROWS = 30;
  let box = $state<HTMLElement>();
  let top = $state(0);
  let view = $state(600);
  const px = $derived(height * settings.rem);
  const first = $derived(Math.max(0, Math.floor(top / px) - OVERSCAN));
  const shown = $derived(rows.slice(first, Math.ceil((top + view) / px) + OVERSCAN));
  /** The top visible row, and how many pixels of it are scrolled out. Keeps the view in place when rows are added above. */
  let anchor: { event: number; past: number } | null = null;
  /** Where the list last scrolled by itself. Only scrolling up from there stops it from following. */
  let placed = 0;
  // An answer without new rows must not place the list again: that would undo a scroll whose event is still pending.
  const loaded = $derived(rows);

  $effect(() => {
    if (!box) return;
    const total = loaded.length * px;
    if (following && live) box.scrollTop = total;
    else if (anchor) box.scrollTop = indexOf(loaded, anchor.event) * px + anchor.past;
    placed = box.scrollTop;
  });

  /** The number of rows up to the instant on the screen. The rows after them are marked as later. */
  const happened = $derived(countUntil(rows, store.ns));
  const latest = $derived(rows[happened - 1]?.event ?? null);
  // In the past, the list scrolls to the instant on the screen.
  $effect(() => {
    if (!live && latest !== null) untrack(() => show(latest));
  });

  function scrolled(): void {
    if (!box) return;
    top = box.scrollTop;
    const at = Math.floor(top / px);
    const bottom = top + view >= rows.length * px - px / 2;
    anchor = rows[at] ? { event: rows[at].event, past: top - at * px } : null;
    following = live && ((bottom && atEnd) || (following && top >= placed));
    if (at < NEAR_ROWS) onolder();
    if (top + view > (rows.length - NEAR_ROWS) * px && !atEnd) onnewer();
  }

  export function show(event: number): void {
    if (!box) return;
    const at = indexOf(rows, event) * px;
    if (at < box.scrollTop + px || at > box.scrollTop + view - 2 * px) {
      following = false;
      box.scrollTop = Math.max(0, at - view / 2);
    }
  }

  export function step(by: number): void {
    const at = selected === null ? (by > 0 ? first + OVERSCAN - 1 : rows.length) : indexOf(rows, selected);
    const exact = rows[at]?.event === selected;
    const next = rows[Math.min(rows.length - 1, Math.max(0, at + (by > 0 && !exact && selected !== null ? by - 1 : by)))];
    if (!next) return;
    onselect(next);
    show(next.event);
    if (next === rows[0]) onolder();
    if (next === rows.at(-1)) onnewer();
  }

  function keys(event: KeyboardEvent): void {
    const page = Math.max(1, Math.floor(view / px) - 1);
    const by = { ArrowDown: 1, ArrowUp: -1, PageDown: page, PageUp: -page, Home: -rows.length, End: rows.length }[event.key];
    if (by === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    step(by);
  }
</script>

<div
  class="list scroll h-full"
  bind:this={box}
  bind:clientHeight={view}
  role="listbox"
  tabindex="0"
  aria-label={label}
  aria-activedescendant={selected !== null && shown.some((item) => item.event === selected) ? `${testid}-${selected}` : undefined}
  data-testid={testid}
  data-rows={rows.length}
  onscroll={scrolled}
  onkeydown={keys}
>
  <div class="all relative overflow-hidden" role="presentation" style:height="{rows.length * px}px">
    <div class="shown" role="presentation" style:transform="translateY({first * px}px)">
      {#each shown as item, i (item.event)}
        <!-- The list handles the keys itself. -->
        <!-- svelte-ignore a11y_click_events_have_key_events -->
        <div
          class={['item overflow-hidden', { later: first + i >= happened, next: first + i === happened && happened > 0 }]}
          role="option"
          id="{testid}-{item.event}"
          tabindex="-1"
          aria-selected={item.event === selected}
          data-later={t('inspect.later')}
          style:height="{px}px"
          onclick={() => onselect(item)}
        >
          {@render row(item)}
        </div>
      {/each}
    </div>
  </div>
</div>

<style>
  .list {
    overflow-anchor: none;
    outline-offset: -0.2rem;
  }

  .shown {
    will-change: transform;
  }

  .item {
    cursor: pointer;
    border-left: 0.25rem solid transparent;
  }

  .item:hover {
    background: var(--card);
  }

  .later,
  .later :global(*) {
    color: var(--muted);
    font-style: italic;
  }

  /* The instant on the screen is here. */
  .next {
    position: relative;
    border-top: var(--stroke-strong) solid var(--brass);
  }

  .next::after {
    position: absolute;
    right: 1rem;
    top: 0;
    padding: 0 var(--space-12);
    border-radius: 0 0 var(--radius) var(--radius);
    background: var(--brass);
    color: var(--on-brass);
    content: attr(data-later);
    font-style: normal;
    font-weight: 600;
  }

  .item[aria-selected='true'] {
    border-left-color: var(--brass);
    background: var(--card-high);
  }
</style>
