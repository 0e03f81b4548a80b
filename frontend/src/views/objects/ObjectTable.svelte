<!-- Objects in a table that sorts by any column. Rows are added as they scroll into view. -->
<script lang="ts">
  import { type Snippet, untrack } from 'svelte';
  import HealthMark, { HEALTH_CLASS } from '../../inspector/HealthMark.svelte';
  import Name from '../../parts/Name.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { openMenu } from '../../state/menu.svelte';
  import { choiceOf } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import type { KindView, ObjectRow } from '../../wire';
  import { cellText, type Column, isEmpty, sortedBy } from './columns';

  const ROWS_AT_ONCE = 30;
  /** Only longer texts may be cut off in the full table, because clipped cells are slow to draw. */
  const LONG_TEXT = 40;

  interface Props {
    rows: readonly ObjectRow[];
    /** The kind of all rows, if they have the same one. */
    kind: KindView | undefined;
    /** When it changes, the table returns to its first row. */
    filter: string;
    /** Only names and states are shown. */
    isBrief: boolean;
    hasNamespaces: boolean;
    selected: string | null;
    onselect: (row: ObjectRow) => void;
    /** Shown below the rows. */
    children: Snippet;
  }

  const { rows, kind, filter, isBrief, hasNamespaces, selected, onselect, children }: Props = $props();
  let sort = $state.raw<{ id: string; direction: 1 | -1 } | null>(null);
  let count = $state(ROWS_AT_ONCE);
  let scroller = $state<HTMLElement>();

  const common = (id: 'kind' | 'namespace' | 'name' | 'summary' | 'age', cell: Column['cell']): Column => ({
    id,
    title: t(`objects.${id}`),
    cell,
  });
  const brief = $derived([
    common('name', (row) => row.name),
    common('summary', (row) => (row.deleting ? t('objects.deleting') : row.summary)),
  ]);
  const full = $derived.by((): Column[] => {
    const namespace = hasNamespaces && kind?.namespaced !== false ? [common('namespace', (row) => row.namespace)] : [];
    if (kind) {
      // A custom kind may repeat a title.
      const ids = kind.wide_columns.map((title) => title.toLowerCase());
      const wide = kind.wide_columns.map((title, at): Column => ({
        id: ids.indexOf(ids[at]!) === at && ids[at] !== 'namespace' ? ids[at]! : `${ids[at]} ${at}`,
        title,
        cell: (row) => row.wide[at] ?? '',
      }));
      return [...namespace.map((column) => ({ ...column, title: 'Namespace' })), ...wide];
    }
    const age = common('age', (row) => ({ before: '', since_s: Math.floor(row.created_ns / 1e9), after: '' }));
    return [common('kind', (row) => row.kind), ...namespace, ...brief, age];
  });
  const columns = $derived(isBrief ? brief : full);
  const sorted = $derived.by(() => {
    const column = [...full, ...brief].find(({ id }) => id === sort?.id);
    return sort && column
      ? sortedBy(
          rows,
          column,
          sort.direction,
          untrack(() => store.second),
        )
      : rows;
  });

  $effect.pre(() => {
    void [filter, sort];
    count = ROWS_AT_ONCE;
    if (scroller) scroller.scrollTop = 0;
  });

  /** A third click returns to the usual order, with unhealthy objects first. */
  function sortBy(id: string): void {
    sort = sort?.id !== id ? { id, direction: 1 } : sort.direction === 1 ? { id, direction: -1 } : null;
  }

  function addRowsWhenSeen(end: HTMLElement): () => void {
    const next = count + ROWS_AT_ONCE;
    const observer = new IntersectionObserver(
      (entries) => entries.some((each) => each.isIntersecting) && (count = next),
      { root: end.parentElement, rootMargin: '100px' },
    );
    observer.observe(end);
    return () => observer.disconnect();
  }

  /** The up and down keys move between rows. */
  function moveFocus(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    if (event.key !== 'ArrowDown' && event.key !== 'ArrowUp') return;
    const row = event.currentTarget.closest('tr');
    (event.key === 'ArrowDown' ? row?.nextElementSibling : row?.previousElementSibling)
      ?.querySelector('button')
      ?.focus();
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<div class="scroll grow min-h-0" bind:this={scroller}>
  <table class={['table', { brief: isBrief }]} data-testid="objects-table">
    <thead class="on-ground">
      <tr>
        <td class="mark"></td>
        {#each columns as { id, title } (id)}
          {const direction = $derived(sort?.id === id ? sort.direction : 0)}
          <th aria-sort={direction === 0 ? undefined : direction > 0 ? 'ascending' : 'descending'}>
            <button
              class={['touch aligned gap-2 w-full weight-600', { 'text-ink': direction !== 0 }]}
              data-testid="column-{id}"
              onclick={() => sortBy(id)}
            >
              {title}<span class={{ unseen: direction === 0 }} aria-hidden="true">{direction < 0 ? '↓' : '↑'}</span>
            </button>
          </th>
        {/each}
      </tr>
    </thead>
    <tbody>
      <!-- Keyed by place: changing the texts of rows is much faster than replacing the rows. -->
      {#each sorted.slice(0, count) as row, place (place)}
        <tr
          class={[HEALTH_CLASS[row.health], { selected: row.id === selected, deleting: row.deleting }]}
          data-health={row.health}
          onclick={() => onselect(row)}
          oncontextmenu={(event) => openMenu(event, choiceOf(row))}
        >
          <td class="mark"><HealthMark health={row.health} /></td>
          {#each columns as column (column.id)}
            {const cell = $derived(column.cell(row))}
            {#if column.id === 'name'}
              <td>
                <!-- Its click is handled by the row. -->
                <button
                  class="touch grid items-center w-full text-start one-column"
                  data-testid="object-{row.resource}-{row.name}"
                  style:--letters={row.name.length}
                  aria-pressed={row.id === selected}
                  onkeydown={moveFocus}
                >
                  {#if isBrief && !kind}<span class="muted clip">{row.kind}</span>{/if}
                  <span class={['mono tight min-w-0', { 'text-blue': row.health === 'ok' }]} title={row.name}>
                    {#if isBrief || settings.phone || row.name.length > LONG_TEXT}<Name
                        text={row.name}
                      />{:else}{row.name}{/if}
                  </span>
                </button>
              </td>
            {:else}
              {const text = $derived(cellText(cell, store.second))}
              <td
                class={[
                  'tight',
                  { clip: isBrief || text.length > LONG_TEXT, mono: kind && !isBrief, muted: isEmpty(cell) },
                ]}
                title={text}
              >
                {text}
              </td>
            {/if}
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
  {@render children()}
  {#if count < rows.length}<div class="end" {@attach addRowsWhenSeen}></div>{/if}
</div>

<style>
  .scroll {
    overflow: auto;
    contain: strict;
  }

  table {
    border-collapse: separate;
    border-spacing: 0;
  }

  .brief {
    table-layout: fixed;
  }

  thead {
    position: sticky;
    top: 0;
    z-index: 1;
  }

  td {
    max-width: 36rem;
    vertical-align: middle;
    white-space: nowrap;
  }

  table:not(.brief) tbody button {
    min-width: min(var(--letters) * 1ch + 1ch, var(--widest-name, 41ch));
    font-family: var(--mono);
  }

  .mark {
    width: 1.75rem;
    min-width: 1.75rem;
    padding-inline: var(--space-8) var(--space-4);
  }

  tbody tr {
    cursor: pointer;
  }

  tbody tr:hover,
  .selected {
    background: var(--card-high);
  }

  .selected .mark {
    box-shadow: var(--shadow-side) var(--brass);
  }

  .deleting {
    text-decoration: line-through;
  }

  .end {
    position: sticky;
    left: 0;
    height: 1rem;
  }

  :global([data-phone]) :is(td, th) {
    --widest-name: 36vw;

    padding-block: 0;
  }
</style>
