<script lang="ts">
  import Icon from '../Icon.svelte';
  import Meter from '../Meter.svelte';
  import { glide } from '../glide';
  import { reducedMotion, settings } from '../../settings/settings.svelte';
  import { t, tryText } from '../../text/index.svelte';
  import { grouped, ordered, rawScales, rowsOf, wordsOf, type Decided, type Order, type Row } from './matrix';
  import MatrixTools from './MatrixTools.svelte';
  import type { Seen } from './replay';
  import { remedyText } from './why';

  const { decision, seen, onnode }: { decision: Decided; seen: Seen; onnode?: (node: string) => void } = $props();
  const MANY = 12;
  const SHOWN = 40;
  /** The least width of the column of reasons, in rem. */
  const REASON_REM = 13;
  let order = $state<Order>('sum');
  let choice = $state<boolean | null>(null);
  /** In a low window rows are lower too, so that all nodes of a small cluster are visible. */
  const low = $derived(settings.height / settings.rem < 60);
  let whole = $state(false);

  const all = $derived(rowsOf(decision));
  const scoring = $derived(decision.scorers.length > 0);
  // Many nodes are rejected for the same reason, so they are grouped.
  const grouping = $derived(choice ?? all.length > (scoring ? MANY : 4));
  // The selected node leaves its group once it is selected.
  const bundled = $derived(grouping ? grouped(all, seen.chosen ? decision.selected : null) : all);
  const sifted = $derived(seen.filterCells >= all.length * decision.filters.length);
  // Sorted by total only once there are totals; before that by name, so that the order does not reveal the winner.
  const unsummed = $derived(sifted ? 'passed' : 'name');
  const sorted = $derived(ordered(bundled, order === 'sum' && !seen.chosen && decision.selected ? unsummed : order, decision.selected));
  // Long tables are shown in full only on request.
  const rows = $derived(whole ? sorted : sorted.slice(0, SHOWN));
  const scales = $derived(rawScales(all, decision.scorers.length));
  const best = $derived(Math.max(1, ...all.map((row) => row.total ?? 0)));
  const width = $derived(decision.filters.length);
  // Plugins that had nothing to do for this Pod are listed below the table.
  const filters = $derived(decision.filters.map((filter, place) => ({ ...filter, place })).filter((filter) => !filter.skipped));
  const scorers = $derived(decision.scorers.map((scorer, place) => ({ ...scorer, place })).filter((scorer) => !scorer.skipped));
  const idle = $derived([...new Set([...decision.filters, ...decision.scorers].filter((each) => each.skipped).map((each) => each.plugin))].filter((plugin) => ![...filters, ...scorers].some((each) => each.plugin === plugin)));
  // If space is short, the filters are folded into one column once all nodes are filtered.
  let roomPx = $state(Infinity);
  const neededRem = $derived(scoring ? 17 + 4.1 * (0.95 * filters.length + 1.35 * scorers.length) : 11 + 4.8 * filters.length + REASON_REM);
  const foldedRem = $derived(13 + (scoring ? 4.8 + 3.3 * scorers.length : REASON_REM));
  const folded = $derived(sifted && roomPx < neededRem * parseFloat(getComputedStyle(document.documentElement).fontSize));
  // On a phone, each row is a card with a line for each score.
  const isStacked = $derived(settings.phone && settings.upright);
  const columns = $derived(folded ? filters.slice(0, 1) : filters);
  // Rows slide when their order changes, but not when they only make room for a reason above them.
  const sequence = $derived(rows.map((row) => row.nodes[0]).join());
  let turnedMs = 0;
  $effect.pre(() => {
    void sequence;
    turnedMs = performance.now();
  });
  const moves = () => (rows.length <= 20 && !reducedMotion() && performance.now() - turnedMs < 100 ? 320 : 0);
  const pluginText = (plugin: string) => tryText(`sched.plugin.${plugin}`, wordsOf(plugin));

  /** How many filter cells of a row are filled in. */
  const filled = (row: Row) => Math.min(width, Math.max(0, seen.filterCells - row.place * width));
  /** The filters with a cell in a row. Folded: only the one that rejected the node, or one that it passed. */
  const cellsOf = (row: Row) => {
    const asked = filters.filter((each) => !(scoring || folded) || each.place <= row.passed);
    return folded ? asked.slice(-1) : asked;
  };
  const judged = (row: Row) => filled(row) > row.passed || filled(row) >= width;
  const refusedNow = (row: Row) => row.refusal !== null && judged(row);
  const wins = (row: Row) => seen.chosen && row.nodes.includes(decision.selected ?? '');
  const ties = (row: Row) => seen.chosen && decision.tied.some((node) => row.nodes.includes(node));
  const nameOf = (row: Row) => (row.nodes.length > 1 ? t('sched.many', { first: row.nodes[0]!, count: row.nodes.length - 1 }) : row.nodes[0]!);
</script>

{#if all.length > 4}
  <MatrixTools {order} {grouping} onorder={(each) => (order = each)} ongroup={(on) => (choice = on)} />
{/if}

<!-- Scrollable, so it must be focusable. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="wrap scroll shrink" role="region" tabindex="0" aria-label={t('sched.title')} bind:clientWidth={roomPx}>
  <table class={['row-table', { unscored: !scoring, folded, stacked: isStacked }]} data-testid="decision-matrix" style:min-width="{isStacked ? 0 : folded ? foldedRem : neededRem}rem" style:--parts={filters.length + 1.5 * scorers.length} style:--row="{!scoring ? 2.9 : low ? 2.6 : rows.length <= 6 ? 4.2 : rows.length <= 10 ? 3.5 : 3.1}rem">
    <colgroup>
      <col class="node" />
      {#each columns as filter (filter.plugin)}<col class="filter" />{/each}
      {#if scoring}{#each scorers as scorer (scorer.plugin)}<col class="scorer" />{/each}<col class="right" />{:else}<col class="help" />{/if}
    </colgroup>
    <thead>
      <tr class="groups">
        <th rowspan="2" scope="col" class="node">{t('sched.node')}</th>
        <th class={['group', { now: seen.step === 'Filter' || seen.step === 'PreFilter' }]} colspan={columns.length} scope="colgroup">{t('sched.filters')}</th>
        {#if scoring}
          <th class={['group first', { now: ['PreScore', 'Score', 'Normalize', 'Sum'].includes(seen.step) }]} colspan={scorers.length} scope="colgroup">{t('sched.scores')}</th>
          <th rowspan="2" scope="col" class="right">{t('sched.total')}</th>
        {:else}
          <th rowspan="2" scope="col" class="help first">{t('sched.help')}</th>
        {/if}
      </tr>
      <tr class="names">
        {#if folded}<th class="tight leading-tight"></th>{:else}{#each filters as filter (filter.plugin)}<th class="plugin tight leading-tight" scope="col" title={filter.plugin}>{pluginText(filter.plugin)}<span class="sr">{filter.plugin}</span></th>{/each}{/if}
        {#each scorers as scorer, i (scorer.plugin)}
          <th class={['plugin tight leading-tight', { first: i === 0 }]} scope="col" title={scorer.plugin}>{pluginText(scorer.plugin)}<span class="sr">{scorer.plugin}</span> <span class="block nowrap text-{seen.step === 'Sum' ? 'brass' : 'ink'}">{t('sched.weight', { weight: scorer.weight })}</span></th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as row (row.nodes[0])}
        {const refused = $derived(refusedNow(row))}
        <tr class={{ winner: wins(row), tied: ties(row) && !wins(row), refused }} data-testid="row-{row.nodes[0]}" data-selected={row.nodes.includes(decision.selected ?? '')} animate:glide={{ duration: moves() }}>
          <th scope="row" class="node break-anywhere leading-tight" title={row.nodes.join(', ')}>
            {#if wins(row)}<Icon name="star" size={1} fill />{/if}{#if onnode}<button class="name" title={t('sched.toText')} onclick={() => onnode(row.nodes[0]!)}>{nameOf(row)}</button>{:else}<span class="name">{nameOf(row)}</span>{/if}
            {#if ties(row)}<span class="tag tie text-amber">{t('sched.tiedMark')}</span>{/if}
            {#if wins(row) && decision.recorded === decision.selected}<span class="tag tie text-amber">{t('sched.restoredMark')}</span>{/if}
          </th>
          {#each cellsOf(row) as filter (filter.plugin)}
            {#if filter.place >= filled(row)}<td></td>
            {:else if row.refusal && filter.place === row.passed}<td class="text-red" title={row.refusal.reasons.join('; ')}><Icon name="cross" size={1.2} /><span class="sr">{t('sched.refused')}</span></td>
            {:else if filter.place > row.passed || row.refusal?.in_advance}<td></td>
            {:else}<td class="text-ok" title={t('sched.passed')}><Icon name="tick" size={1.2} /><span class="sr">{t('sched.passed')}</span></td>{/if}
          {/each}
          {#if row.refusal}
            <!-- With scores, the reason spans the columns that were not evaluated. -->
            <td class="reason first" colspan={columns.length - cellsOf(row).length + scorers.length + 1}>
              {#if refused}
                <span class="text-red">{#if row.passed >= width}<Icon name="cross" size={1} /><b>{row.refusal.plugin}</b>{' '}{/if}{row.refusal.reasons.join('; ') || row.refusal.plugin}</span>
                <span class="text-ink weight-600" data-testid="remedy">{remedyText(row.remedies)}</span>
              {/if}
            </td>
          {:else if scoring}
            {#each scorers as scorer, i (scorer.plugin)}
              {const score = $derived(row.scores[scorer.place])}
              <td class={['score leading-tight', { first: i === 0 }]} data-plugin={pluginText(scorer.plugin)} title={score ? t('sched.scoreTitle', { plugin: scorer.plugin, weight: scorer.weight, ...score }) : ''}>
                {#if score && scorer.place < seen.scoreColumns}
                  <b class="weight-650">{seen.weighted ? score.weighted : seen.normalized ? score.normalized : score.raw}</b>
                  <span class="bar block"><Meter share={(seen.normalized ? score.normalized : (100 * score.raw) / scales[scorer.place]!) / 100} hue={wins(row) ? 'brass' : 'blue'} /></span>
                  <span class="muted small nowrap">{seen.normalized ? t('sched.sumOf', { raw: score.raw, normalized: score.normalized }) : t('sched.raw', { raw: score.raw })}</span>
                {/if}
              </td>
            {/each}
            <td class="total leading-tight text-20">
              {#if seen.weighted && row.total !== null}{row.total}<span class="bar block"><Meter share={row.total / best} hue={wins(row) ? 'brass' : 'muted'} /></span>{/if}
            </td>
          {:else}
            <td class="alone first muted">{#if wins(row)}{t('sched.alone')}{/if}</td>
          {/if}
        </tr>
      {/each}
    </tbody>
  </table>
</div>
{#if sorted.length > SHOWN}<p><button class="button" aria-pressed={whole} onclick={() => (whole = !whole)} data-testid="rows-all">{whole ? t('sched.rows.first', { shown: SHOWN }) : t('sched.rows.all', { all: sorted.length })}</button></p>{/if}
{#if idle.length > 0}<p class="muted" data-testid="idle-plugins">{t('sched.nothingToDo', { plugins: idle.map(pluginText).join(', ') })}</p>{/if}

<style>
  .wrap {
    scrollbar-gutter: stable;
    min-height: 9rem;
    margin-inline: -0.3rem;
    padding-inline: var(--space-4);
  }

  th,
  td {
    text-align: center;
  }

  .node,
  .help,
  .reason,
  .alone {
    text-align: start;
  }

  .right,
  .total {
    text-align: end;
  }

  .node {
    width: 11rem;
  }

  .right {
    width: 5.5rem;
  }

  /* A tick needs less room than a score. */
  .filter {
    width: calc((100% - 16.5rem) / var(--parts));
  }

  .scorer {
    width: calc(1.5 * (100% - 16.5rem) / var(--parts));
  }

  .folded .node {
    width: 7.8rem;
  }

  .folded .filter {
    width: 5.2rem;
  }

  .folded .right,
  .unscored .filter {
    width: 4.8rem;
  }

  .folded .scorer {
    width: auto;
  }

  .folded .score .small {
    display: none;
  }

  thead th {
    vertical-align: bottom;
  }

  thead .names th {
    top: 1.9rem;
    padding: 0 0 var(--space-4);
    overflow-wrap: break-word;
  }

  .group {
    height: 1.9rem;
    font-weight: 650;
    box-shadow: inset 0 calc(-1 * var(--stroke)) 0 var(--line);
  }

  .group.now {
    color: var(--brass);
    box-shadow: inset 0 calc(-1 * var(--stroke-strong)) 0 var(--brass);
  }

  tbody tr > * {
    height: var(--row);
    transition: background 300ms, border-color 300ms;
  }

  tbody :global(svg) {
    display: inline-block;
    vertical-align: -0.15em;
  }

  td > :global(svg) {
    animation: pop 220ms ease-out;
  }

  button.name {
    font-weight: inherit;
  }

  button.name:hover {
    text-decoration: underline;
  }

  .tie {
    margin-left: var(--space-6);
    border-color: var(--amber);
  }

  .refused {
    --edge: color-mix(in srgb, var(--red) 35%, var(--line));
  }

  .refused > * {
    background: color-mix(in srgb, var(--red) 8%, var(--card));
  }

  .refused .name {
    color: var(--muted);
    text-decoration: line-through var(--red) 0.12em;
  }

  .reason span {
    display: block;
    animation: rise 260ms ease-out;
  }

  .score.first {
    padding-left: var(--space-6);
  }

  .bar {
    width: min(5.5rem, 92%);
    margin: var(--space-2) auto;
    animation: grow 420ms ease-out;
    transform-origin: left;
  }

  .total {
    font-weight: 650;
  }

  .total .bar {
    width: 100%;
  }

  .tied {
    --edge: var(--amber);
  }

  .winner {
    --edge: var(--brass);
  }

  .winner > * {
    border-width: var(--stroke-strong);
    background: color-mix(in srgb, var(--brass) 10%, var(--card-high));
  }

  .winner .total,
  .winner th {
    color: var(--brass);
  }

  @keyframes grow {
    from {
      transform: scaleX(0);
    }
  }

  @keyframes pop {
    from {
      scale: 0.2;
      opacity: 0;
    }
  }

  @keyframes rise {
    from {
      opacity: 0;
      translate: 0.8rem 0;
    }
  }

  .stacked,
  .stacked tbody {
    display: block;
  }

  .stacked :is(colgroup, thead, .small),
  .stacked tbody td:not(.score, .total, .reason, .alone) {
    display: none;
  }

  .stacked tbody tr {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--space-2) var(--space-8);
    margin-bottom: var(--space-8);
    padding: var(--space-8);
    border: var(--stroke) solid var(--line);
    border-radius: var(--radius);
  }

  .stacked tbody .winner {
    border-color: var(--brass);
  }

  .stacked tbody tr > :is(th, td, td.first) {
    position: static;
    width: auto;
    height: auto;
    padding: 0;
    border: 0;
    background: none;
    box-shadow: none;
    text-align: left;
  }

  .stacked :is(.score, .reason, .alone) {
    grid-column: 1 / 3;
  }

  .stacked .total {
    grid-area: 1 / 2;
  }

  .stacked .total .bar {
    display: none;
  }

  .stacked .score {
    display: grid;
    grid-template-columns: 7.5rem 2.5rem minmax(0, 1fr);
    align-items: center;
  }

  .stacked .score::before {
    content: attr(data-plugin);
    color: var(--muted);
  }
</style>
