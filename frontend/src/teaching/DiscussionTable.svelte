<script lang="ts">
  /** The class's guesses, and what happened when each row was tried. */
  import Fitted from '../pictures/figure/Fitted.svelte';
  import Icon from '../parts/Icon.svelte';
  import { presentation } from '../settings/presentation.svelte';
  import { localize, t } from '../text/index.svelte';
  import type { TableView } from '../wire';
  import { teaching } from '../actions/teaching.svelte';

  const { table }: { table: TableView } = $props();
  const acts = $derived(teaching.leads && presentation.hasControls);
  const word = (value: boolean | null | undefined) =>
    t(value == null ? 'teach.open' : value ? 'teach.yes' : 'teach.no');
  const forAbout = (seconds: number) =>
    seconds < 120
      ? t('teach.forSeconds', { value: seconds })
      : t('teach.forMinutes', { value: Math.round(seconds / 60) });
</script>

<Fitted content={table} label={localize(table.title)} most={table.columns.length > 3 ? 1.15 : 1.4}>
  <table class={['w-full', { presenting: presentation.on }]} data-testid="lesson-table" data-thing="table">
    <thead>
      <tr>
        <th class="muted weight-500 text-start">
          {localize(table.title)}
        </th>{#each table.columns as title, index (index)}<th class="weight-600">{localize(title)}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each table.rows as row, number (number)}
        {const isTried = $derived(row.results.length > 0)}
        <tr data-testid="row-{number}" data-tried={isTried}>
          <th class="relative text-start weight-650">
            {localize(row.title)}
            {#if row.is_tried_now}<span class="block text-amber weight-500" role="status">{t('teach.trying')}</span>
            {:else if acts}<button
                class="button absolute"
                data-stays
                data-testid="try-{number}"
                onclick={() => teaching.send(isTried ? 'look' : 'try', { number })}
              >
                {t(isTried ? 'teach.look' : 'teach.try')}
              </button>{/if}
          </th>
          {#each row.guesses as guess, column (column)}
            {const result = $derived(row.results[column])}
            {const lasted = $derived(result === false ? row.lasted_s[column] : 0)}
            <td
              data-column={localize(table.columns[column]!)}
              class={[
                'relative text-center rounded tinted',
                { surprise: isTried && guess !== null && guess !== result },
              ]}
              style:--hue="var(--{isTried ? (result ? 'ok' : lasted ? 'amber' : 'red-ink') : 'line-strong'})"
              data-result={result}
            >
              <div class="flex wrapping middle items-center gap-0-8">
                {#if lasted}<span class="block hue weight-650 leading-tight" data-testid="lasted">
                    {forAbout(lasted)}
                  </span>
                {:else if isTried}<span class="sign centered hue">
                    <svg viewBox="0 0 24 24" aria-hidden="true">
                      <path d={result ? 'M4 13l5 5L20 7' : 'M6 6l12 12M18 6L6 18'} />
                    </svg><span class="sr">{word(result)}</span>
                  </span>{/if}
                {#if guess !== null && guess !== result}<span class={['block', { 'text-amber': isTried }]}>
                    {t('teach.guess', { guess: word(guess) })}
                  </span>{:else if !isTried}<span class="centered muted"><Icon name="question" size={1.5} /></span>{/if}
              </div>
              {#if row.reasons[column]}<p class="reason" data-testid="reason">{localize(row.reasons[column])}</p>{/if}
              {#if acts && !isTried}<button
                  class="cover"
                  aria-label="{localize(row.title)}, {localize(table.columns[column]!)}: {word(guess)}"
                  data-testid="guess-{number}-{column}"
                  onclick={() => teaching.send('guess', { number, column })}
                ></button>{/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</Fitted>

<style>
  /* Cells keep their size when results and reasons appear. */
  table {
    flex: 1;
    table-layout: fixed;
    border-spacing: 0.25em;
    line-height: 1.2;
  }

  /* The presenter's tools appear there. */
  .presenting {
    margin-block: calc(var(--space-32) + var(--space-12));
  }

  thead th:first-child {
    width: 8em;
  }

  tbody th {
    height: 3.8em;
    padding-right: 2.6em;
  }

  th .button {
    inset: auto 0 0 auto;
    min-height: 0;
    padding: 0 var(--space-6);
  }

  .reason {
    font-size: max(var(--text-16), 0.95em);
  }

  .surprise {
    outline: 0.18em solid var(--amber);
  }

  svg {
    width: 1.7em;
    fill: none;
    stroke: currentcolor;
    stroke-width: 3.2;
    stroke-linecap: round;
  }

  /* A phone has no room for the columns, so each row becomes a list. */
  :global([data-phone]) thead {
    display: none;
  }

  :global([data-phone]) tr {
    display: grid;
    gap: var(--space-4);
  }

  :global([data-phone]) tbody th {
    align-content: center;
    height: 3rem;
  }

  :global([data-phone]) th .button {
    top: 0;
    min-width: 3rem;
  }

  :global([data-phone]) td {
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: center;
    min-height: 4em;
    padding: var(--space-4) var(--space-8);
    text-align: start;
  }

  :global([data-phone]) td::before {
    content: attr(data-column);
    font-weight: 600;
  }
</style>
