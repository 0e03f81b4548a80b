<script lang="ts">
  import { localize } from '../text/index.svelte';
  import type { Grid } from '../wire';
  import { useFit } from './fit.svelte';
  import LineView from './LineView.svelte';
  import { line } from './make';
  import { hueOf } from './tones';

  const { grid }: { grid: Grid } = $props();
  const fit = useFit();
  const hasFewColumns = $derived(!fit.upright && grid.rows.every(({ cells }) => cells.length <= 4));
</script>

<div class="grid content-start table-room">
  <table class:narrow-table={fit.upright} class:long-meters={hasFewColumns}>
    {#if grid.heads.some(Boolean)}
      <thead><tr>{#each grid.heads as head, index (index)}<svelte:element this={head ? 'th' : 'td'} class="muted weight-500">{localize(head)}</svelte:element>{/each}</tr></thead>
    {/if}
    <tbody>
      {#each grid.rows as row, index (index)}
        <tr class:framed={row.tone !== 'plain'} class:muted={row.faint} style:--frame={hueOf(row.tone)} data-thing="row {index}">
          {#each row.cells as { text, tone, share, mono }, at (at)}
            <td class:first={at === 0} class:sign={!text} class:tinted-cell={at > 0 && share === null && tone !== 'plain' && !row.faint} style:--hue={hueOf(tone === 'plain' ? 'blue' : tone)}>
              <div class="column items-center"><LineView line={line(text, { tone, mono })} />{#if share !== null}<i class="fig-meter" style:--share="{share * 100}%"></i>{/if}</div>
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .table-room {
    place-content: center;
  }

  table {
    border-spacing: 0.25em 0.3em;
  }

  :is(th, td) {
    padding: 0.3em 0.6em;
    border-radius: 0.4em;
    text-align: center;
  }

  .narrow-table :is(th, td) {
    padding-inline: 0.2em;
  }

  .narrow-table th {
    overflow-wrap: anywhere;
  }

  .long-meters .fig-meter {
    min-width: 8em;
    height: 0.9em;
  }

  .first {
    font-size: 1.1em;
    font-weight: 650;
  }

  .first div {
    align-items: start;
  }

  .sign {
    font-size: 1.3em;
  }

  .tinted-cell {
    background: color-mix(in srgb, var(--hue) 10%, var(--card));
  }

  .framed {
    border-radius: 0.5em;
    outline: 0.13em solid var(--frame);
  }
</style>
