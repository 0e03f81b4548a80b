<script lang="ts">
  import { untrack } from 'svelte';
  import { PROTOCOLS } from '../../parts/protocols';
  import { rem } from '../../pictures/stage/units';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { clockText, durationText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import type { SequenceStep } from '../../wire';
  import { ARROW, BAR, type Diagram, type FoldRow, GAP_HEIGHT, HEAD_HEIGHT, heightOf, type Row, rowsAt, rowsBetween, STEP_HEIGHT, textWidth } from './layout';
  import type { Sequence } from './model';
  import StepArrow from './StepArrow.svelte';
  import { foldText, headOf, nameOfEnd } from './words';

  interface Props {
    sequence: Sequence;
    diagram: Diagram;
    /** The selected event. */
    chosen: number | null;
    follow: boolean;
    /** The available width in units of 1/16 rem. */
    room: number;
    onchoose: (step: SequenceStep) => void;
    ontoggle: (fold: string) => void;
  }
  let { sequence, diagram, chosen, follow = $bindable(), room = $bindable(), onchoose, ontoggle }: Props = $props();

  const AHEAD = 300;
  const TAIL = 76;
  const WAITING_NS = 20_000_000;
  let scroller = $state<HTMLDivElement>();
  let scrollTop = $state(0);
  let clientHeight = $state(0);
  let clientWidth = $state(0);
  let hovered = $state<number | null>(null);
  let active = $state(-1);

  const unit = $derived(settings.rem / 16);
  $effect(() => {
    room = clientWidth / unit - 16;
  });
  const count = $derived(rowsAt(diagram.rows, store.ns));
  const body = $derived(heightOf(diagram.rows, count));
  const width = $derived(Math.max(diagram.width, room));
  const seen = $derived(rowsBetween(diagram.rows, count, scrollTop / unit - HEAD_HEIGHT - AHEAD, (scrollTop + clientHeight) / unit + AHEAD));
  const rows = $derived(diagram.rows.slice(seen.from, seen.to));
  const top = $derived(rows[0]?.y ?? 0);
  const bottom = $derived(heightOf(diagram.rows, seen.to));
  const bars = $derived(diagram.bars.filter((bar) => bar.from < seen.to && bar.from < count && (bar.to ?? Infinity) >= seen.from));
  const lifelines = $derived(diagram.lifelines.filter((line) => line.fromNs <= (diagram.rows[count - 1]?.tNs ?? 0)));
  const chosenRow = $derived(chosen === null ? undefined : diagram.rowOf.get(chosen));
  const lit = $derived.by(() => {
    const event = hovered ?? chosen;
    if (event === null || !sequence.step(event)) return null;
    const found = new Set<number>();
    for (const each of sequence.chain(event)) {
      const row = diagram.rowOf.get(each);
      if (row !== undefined) found.add(row);
    }
    return found;
  });
  const lastEnd = $derived.by(() => {
    let end = 0;
    for (const row of diagram.rows.slice(Math.max(0, count - 40), count)) if (row.kind === 'step') end = Math.max(end, row.step.arrives_ns);
    return end;
  });
  const since = $derived(count > 0 && store.ns - lastEnd > WAITING_NS ? store.second * 1e9 - lastEnd : 0);

  // Follows the current instant: the last row stays visible while the diagram grows or shrinks.
  let goal = -1;
  // Only scrolling by the user turns `follow` off. Resizing the window also causes scroll events, so they count only shortly after user input.
  const TOUCH_MS = 1000;
  let touchedMs = -Infinity;
  const touch = () => (touchedMs = performance.now());
  $effect(() => {
    const wanted = Math.max(0, (body + HEAD_HEIGHT + TAIL) * unit - clientHeight);
    if (!follow || !scroller) return;
    goal = wanted;
    scroller.scrollTop = wanted;
    showEnds(diagram.rows[count - 1]);
  });
  // Scrolls to an event that was selected elsewhere.
  $effect(() => {
    const row = chosenRow;
    untrack(() => {
      if (row === undefined) return;
      active = row;
      show(row);
    });
  });

  function scrolled(): void {
    if (!scroller) return; // a scroll event can arrive after the view has closed
    const now = scroller.scrollTop;
    scrollTop = now;
    if (follow && now < goal - 2 && performance.now() - touchedMs < TOUCH_MS) follow = false;
  }

  function show(index: number): void {
    const row = diagram.rows[index];
    if (!row || !scroller || index >= count) return;
    showEnds(row);
    const [from, to] = [row.y * unit, (row.y + STEP_HEIGHT + HEAD_HEIGHT) * unit];
    if (from < scroller.scrollTop) scroller.scrollTop = Math.max(0, from - clientHeight / 3);
    else if (to > scroller.scrollTop + clientHeight) scroller.scrollTop = to - (clientHeight * 2) / 3;
    else return;
    follow = false;
  }

  /** Scrolls sideways until both lifelines of a row are visible. */
  function showEnds(row: Row | undefined): void {
    if (!scroller || !row || row.kind === 'gap') return;
    const left = (Math.min(row.x1, row.x2) - diagram.column / 2) * unit;
    const right = (Math.max(row.x1, row.x2) + diagram.column / 2) * unit;
    if (right > scroller.scrollLeft + clientWidth) scroller.scrollLeft = right - clientWidth;
    if (left < scroller.scrollLeft) scroller.scrollLeft = left;
  }

  function step(row: Row | undefined): SequenceStep | null {
    return row?.kind === 'step' ? row.step : row?.kind === 'fold' ? row.members[0]! : null;
  }

  function go(to: number, by: number): void {
    let next = Math.min(count - 1, Math.max(0, to));
    while (diagram.rows[next]?.kind === 'gap' && next + by >= 0 && next + by < count) next += by;
    if (!diagram.rows[next] || diagram.rows[next]!.kind === 'gap') return;
    active = next;
    hovered = step(diagram.rows[next])!.event;
    show(next);
  }

  function open(index: number): void {
    const row = diagram.rows[index];
    if (row?.kind === 'fold') {
      follow = false; // keeps the opened row in place
      ontoggle(row.key);
    } else if (row?.kind === 'step') onchoose(row.step);
  }

  function keys(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const page = Math.max(1, Math.floor(clientHeight / unit / STEP_HEIGHT) - 2);
    const row = diagram.rows[active];
    if (event.key === 'ArrowDown') go(active + 1, 1);
    else if (event.key === 'ArrowUp') go(active < 0 ? count - 1 : active - 1, -1);
    else if (event.key === 'PageDown') go(active + page, 1);
    else if (event.key === 'PageUp') go(active - page, -1);
    else if (event.key === 'Home') go(0, 1);
    else if (event.key === 'End') go(count - 1, -1);
    else if (event.key === 'Enter') open(active);
    else if (event.key === 'ArrowRight' && row?.kind === 'fold') { if (!row.open) open(active); }
    else if (event.key === 'ArrowLeft' && row?.kind === 'fold') { if (row.open) open(active); }
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  function rowLabel(row: Row): string {
    if (row.kind === 'gap') return t('sequence.gap', { time: durationText(row.ns) });
    if (row.kind === 'fold') return t('sequence.rowFold', { what: foldText(row, store.ns), time: clockText(row.tNs) });
    const number = row.label.number ? `${t('sequence.number', { number: row.label.number })}. ` : '';
    const ends = row.step.source === row.step.target ? nameOfEnd(row.step.source) : `${nameOfEnd(row.step.source)} → ${nameOfEnd(row.step.target)}`;
    return number + t('sequence.row', { who: ends, what: row.label.text, time: clockText(row.tNs) });
  }

  function tip(row: Row): string {
    if (row.kind !== 'step') return rowLabel(row);
    const hop = row.step.part === 'act' ? '' : `\n${t('sequence.hop', { time: durationText(row.step.arrives_ns - row.step.t_ns) })}`;
    return `${rowLabel(row)}${hop}`;
  }

  function foldBox(row: FoldRow): { x: number; w: number } {
    const w = Math.max(row.x2 - row.x1, textWidth(foldText(row, store.ns)) + 34) + 24;
    return { x: Math.max(4, Math.min(row.x1 - 12, diagram.width - w - 4)), w };
  }
</script>

<div class="scroll h-full relative" role="presentation" bind:this={scroller} bind:clientHeight bind:clientWidth onscroll={scrolled} onwheel={touch} ontouchmove={touch} onpointerdown={touch} data-testid="sequence-scroller">
  <div class="content relative" style:width={rem(width)} style:height={rem(HEAD_HEIGHT + body + TAIL)}>
    <div class="heads on-ground" style:height={rem(HEAD_HEIGHT)}>
      {#each lifelines as line (line.id)}
        {const head = $derived(headOf(line.id))}
        <div class="head grid one-column text-center tight leading-tight absolute justify-center boxed" style:left={rem(line.x)} style:max-width={rem(diagram.column - 4)} data-lifeline={line.id} title={line.id}>
          <b class="keep-words weight-600">{head.name}</b>
          {#if head.host}<span class="mono clip max-w-full muted">{head.host}</span>{/if}
        </div>
      {/each}
    </div>
    <svg class="block absolute"
      aria-hidden="true"
      viewBox="0 {top} {width} {bottom - top + TAIL}"
      style:top={rem(HEAD_HEIGHT + top)}
      style:width={rem(width)}
      style:height={rem(bottom - top + TAIL)}
    >
      {#each lifelines as line (line.id)}<path class="life" d="M{line.x} {top}V{Math.min(bottom, body) + (seen.to === count ? 8 : 0)}" />{/each}
      {#each bars as bar (`${bar.from} ${bar.lifeline}`)}
        {const from = $derived(diagram.rows[bar.from]!.y + ARROW)}
        {const to = $derived(bar.to !== null && bar.to < count ? diagram.rows[bar.to]!.y + ARROW : body + 8)}
        {const asked = $derived(diagram.rows[bar.from]!)}
        {#if asked.kind !== 'step' || store.ns >= asked.step.arrives_ns}<rect class={['bar', { open: bar.to === null || bar.to >= count }]} x={bar.x - BAR / 2} y={from} width={BAR} height={Math.max(2, to - from)} rx="2" />{/if}
      {/each}
      {#each rows as row, i (row.key)}
        {const index = $derived(seen.from + i)}
        {const dim = $derived(lit !== null && !lit.has(index))}
        {#if row.kind === 'gap'}
          <path class="gap" d="M12 {row.y + GAP_HEIGHT / 2}H{width - 12}" />
        {:else if row.kind === 'fold'}
          {const box = $derived(foldBox(row))}
          <g class={['fold', { dim, chosen: index === chosenRow }]} style:color="var({PROTOCOLS[row.members[0]!.protocol!].colour})">
            <rect x={box.x} y={row.y + 5} width={box.w} height={STEP_HEIGHT - 10} rx="10" />
            <path d={row.open ? 'M-5 -2.500L0 3L5 -2.500' : 'M-2.500 -5L3 0L-2.500 5'} transform="translate({box.x + 18} {row.y + STEP_HEIGHT / 2})" />
            <text class="weight-600" x={box.x + box.w / 2 + 8} y={row.y + STEP_HEIGHT / 2 + 5.5}>{foldText(row, store.ns)}</text>
          </g>
        {:else}
          <StepArrow {row} {sequence} {dim} chosen={index === chosenRow} />
        {/if}
      {/each}
    </svg>
    {#each rows as row (row.key)}
      {#if row.kind === 'gap'}
        <div class="later muted centered absolute no-pointer" style:top={rem(HEAD_HEIGHT + row.y)} style:height={rem(GAP_HEIGHT)}><span class="on-ground pad-0-16">{t('sequence.gap', { time: durationText(row.ns) })}</span></div>
      {/if}
    {/each}
    <!-- svelte-ignore a11y_interactive_supports_focus -->
    <div
      class="list"
      role="listbox"
      tabindex="0"
      aria-label={t('sequence.diagram')}
      aria-activedescendant={active >= seen.from && active < seen.to ? `row-${diagram.rows[active]!.key}` : undefined}
      data-testid="sequence-rows"
      data-count={count}
      onkeydown={keys}
      onfocus={() => { if (active < 0 || active >= count) go(count - 1, -1); }}
      onblur={() => (hovered = null)}
      onpointerleave={() => (hovered = null)}
    >
      {#each rows as row, i (row.key)}
        {#if row.kind !== 'gap'}
          <!-- svelte-ignore a11y_click_events_have_key_events -->
          <div
            class={['row absolute', { active: seen.from + i === active }]}
            role="option"
            tabindex="-1"
            id="row-{row.key}"
            aria-selected={seen.from + i === chosenRow}
            aria-label={rowLabel(row)}
            title={tip(row)}
            style:top={rem(HEAD_HEIGHT + row.y)}
            style:height={rem(STEP_HEIGHT)}
            data-event={step(row)!.event}
            data-number={row.kind === 'step' && row.label.number ? row.label.number : undefined}
            onpointerenter={() => (hovered = step(row)!.event)}
            onclick={() => {
              active = seen.from + i;
              open(active);
            }}
          ></div>
        {/if}
      {/each}
    </div>
    {#if count > 0}
      <div class="present absolute no-pointer" style:top={rem(HEAD_HEIGHT + body + 10)} data-testid="sequence-present">
        <span class="mono weight-600 rounded-card on-brass">{clockText(store.ns)}</span>
        {#if since > 0}<span class="since weight-500 rounded-card muted on-card">{t('sequence.since', { time: durationText(since) })}</span>{/if}
      </div>
    {/if}
  </div>
</div>

<style>
  .content {
    min-width: 100%;
  }

  .heads {
    position: sticky;
    z-index: 3;
    top: 0;
    box-shadow: 0 var(--stroke) 0 var(--line);
  }

  .head {
    top: 0.35rem;
    bottom: 0.35rem;
    align-content: center;
    padding: 0 var(--space-4);
    translate: -50% 0;
  }

  .head b {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    overflow: hidden;
    overflow-wrap: anywhere;
  }

  .head span {
    letter-spacing: -0.04em;
  }

  svg {
    left: 0;
    overflow: visible;
  }

  .life {
    fill: none;
    stroke: var(--line-strong);
    stroke-width: 1.5;
    stroke-dasharray: 2 5;
  }

  .bar {
    fill: var(--chip);
    stroke: var(--line-strong);
    stroke-width: 1.5;
  }

  .bar.open {
    stroke: var(--brass);
  }

  .gap {
    fill: none;
    stroke: var(--line);
    stroke-width: 1.5;
    stroke-dasharray: 8 6;
  }

  .later {
    left: 0;
    right: 0;
  }

  .fold rect {
    fill: var(--card);
    stroke: currentcolor;
    stroke-width: 1.5;
  }

  .fold.chosen rect {
    stroke: var(--brass);
    stroke-width: 3;
  }

  .fold path {
    fill: none;
    stroke: currentcolor;
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .fold text {
    fill: currentcolor;
    font-size: 16px;
    text-anchor: middle;
  }

  .fold.dim {
    opacity: 0.35;
  }

  .list {
    outline-offset: -0.3rem;
  }

  .row {
    left: 0;
    right: 0;
    cursor: pointer;
  }

  .row:hover,
  .list:focus-visible .active {
    background: color-mix(in srgb, var(--ink) 5%, transparent);
  }

  .list:focus-visible {
    outline: none;
  }

  .list:focus-visible .active {
    outline: var(--stroke-strong) solid var(--brass);
    outline-offset: calc(-1 * var(--stroke-strong));
    border-radius: var(--radius);
  }

  .present {
    z-index: 2;
    left: 0;
    right: 0;
    height: 0;
    border-top: var(--stroke-strong) solid var(--brass);
  }

  .present span {
    position: sticky;
    left: 0.6rem;
    display: inline-block;
    margin: var(--space-4) 0 0 var(--space-8);
    padding: var(--space-2) var(--space-12);
  }

  .present .since {
    left: 10rem;
  }
</style>
