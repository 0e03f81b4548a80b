<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { CheckReportView } from '../../wire';
  import { checking } from './checking.svelte';
  import { hueOf, rowName, type Shown } from './report';

  const { report, shown }: { report: CheckReportView; shown: Shown } = $props();
  const services = $derived(report.rows.map(({ service }) => service));
  const longest = $derived(Math.max(8, ...services.map((each) => rowName(each, services).length)));
</script>

{#if report.rows.length === 0}
  {#if report.workloads > 0}<p class="muted">{t('check.noServices')}</p>{/if}
{:else}
  <table class="w-full" style:--longest={longest} data-testid="check-grid">
    <thead>
      <tr>
        <td class="name corner"></td>{#each report.kinds as kind, column (column)}<th
            class="muted weight-500"
            scope="col"
          >
            {localize(kind)}
          </th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each report.rows as { service, cells, problem } (service)}
        <tr>
          <th class="name text-start text-18 break-anywhere leading-tight" scope="row">
            {rowName(service, services)}
          </th>
          {#if problem}<td class="left-out muted text-center rounded break-anywhere" colspan={report.kinds.length}>
              {t('check.because', { reason: localize(problem) })}
            </td>{/if}
          {#each cells as { effect, finding }, column (column)}
            <td>
              <button
                class={[
                  'w-full h-full column middle items-center text-center rounded hue leading-tight',
                  { related: finding > 0 && finding === shown.finding?.number },
                ]}
                style:--hue={hueOf(effect)}
                data-state={effect.state}
                data-testid="check-cell-{service}-{column}"
                aria-pressed={shown.place?.service === service && shown.place.column === column}
                title="{localize(effect.label)} {localize(effect.length)}"
                onclick={() => (checking.chosen = { service, column })}
              >
                {#if effect.state === 'ok'}<Icon name="tick" size={1.1} /><span class="sr">
                    {localize(effect.label)}
                  </span>
                {:else}<span class="label max-w-full overflow-hidden break-anywhere">{localize(effect.label)}</span><b
                    class="length"
                  >
                    {localize(effect.length)}
                  </b>{/if}
              </button>
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
{/if}

<style>
  table {
    border-collapse: separate;
    border-spacing: var(--space-4);
    table-layout: fixed;
  }

  .name {
    width: min(30cqw - 8rem, var(--longest) * 0.64rem + 0.75rem);
  }

  thead {
    position: sticky;
    top: calc(-1 * var(--space-16));
    background: var(--ground);
  }

  tbody td {
    height: 3.25rem;
    padding: 0;
  }

  td.left-out {
    padding: var(--space-8);
    border: var(--stroke) dashed var(--line-strong);
  }

  button {
    padding: var(--space-2) var(--space-4);
    border: var(--stroke) solid transparent;
    background: color-mix(in srgb, var(--hue) 16%, var(--card));
    cursor: pointer;
  }

  .label {
    display: -webkit-box;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }

  .length {
    font-size: var(--text-18);
  }

  [data-state='ok'] {
    background: color-mix(in srgb, var(--hue) 7%, var(--ground));
  }

  [data-state='needs'],
  [data-state='stand-in'],
  [data-state='unknown'],
  [data-state='not-tried'] {
    border-color: color-mix(in srgb, var(--hue) 35%, var(--ground));
    background: none;
  }

  button:hover,
  button.related {
    border-color: var(--hue);
  }

  [aria-pressed='true'] {
    outline: var(--stroke-strong) solid var(--ink);
  }

  /* A name has a line of its own, above its five cells. */
  @container (max-width: 40rem) {
    tr {
      display: grid;
      grid-template-columns: repeat(5, minmax(0, 1fr));
      gap: var(--space-2);
    }

    .name,
    .left-out {
      grid-column: 1 / -1;
      width: auto;
      margin-top: var(--space-8);
    }

    thead {
      top: calc(-1 * var(--space-8));
    }

    .corner {
      display: none;
    }

    tbody td {
      height: auto;
      min-height: 3.25rem;
    }

    button {
      padding-inline: 0;
    }

    .length {
      font-size: var(--text-16);
    }
  }
</style>
