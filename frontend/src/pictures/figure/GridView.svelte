<script lang="ts">
  import { localize } from '../../text/index.svelte';
  import type { Grid } from '../../wire';
  import { useFit } from './fit.svelte';
  import LineView from './LineView.svelte';
  import { line } from './make';
  import { placesOf } from './places';
  import Reserved from './Reserved.svelte';
  import { hueOf } from './tones';

  const { grid, versions }: { grid: Grid; versions: readonly (Grid | undefined)[] } = $props();
  const fit = useFit();
  const byIndex = <T,>(of: (each: Grid) => readonly T[] | undefined) =>
    placesOf(
      of(grid) ?? [],
      versions.map((each) => each && of(each)),
      (_, index) => `${index}`,
    );
  const hasFewColumns = $derived(
    !fit.upright && [grid, ...versions].every((each) => !each || each.rows.every(({ cells }) => cells.length <= 4)),
  );
</script>

<div class="grid content-start table-room">
  <table
    class={{
      'narrow-table': fit.upright,
      'turned-heads': fit.upright && fit.tightness > 0,
      'long-meters': hasFewColumns,
    }}
  >
    {#if [grid, ...versions].some((each) => each?.heads.some(Boolean))}
      <thead>
        <tr>
          {#each byIndex(({ heads }) => heads) as head, index (index)}<svelte:element
              this={head.now ? 'th' : 'td'}
              class="muted weight-500"
            >
              <Reserved now={head.now} versions={head.versions}>
                {#snippet children(text)}<span>{localize(text)}</span>{/snippet}
              </Reserved>
            </svelte:element>{/each}
        </tr>
      </thead>
    {/if}
    <tbody>
      {#each byIndex(({ rows }) => rows) as { now: row }, index (index)}
        <tr
          class={{ framed: row && row.tone !== 'plain', muted: row?.faint }}
          style:--frame={hueOf(row?.tone ?? 'plain')}
          data-thing={row && `row ${index}`}
        >
          {#each byIndex(({ rows }) => rows[index]?.cells) as { now, versions: all }, at (at)}
            <td
              class={{
                first: at === 0,
                'tinted-cell': at > 0 && now?.share === null && now.tone !== 'plain' && !row?.faint,
              }}
              style:--hue={hueOf(!now || now.tone === 'plain' ? 'blue' : now.tone)}
            >
              <Reserved {now} versions={all}>
                {#snippet children({ text, tone, share, mono })}<div
                    class={['column items-center middle', { sign: !text }]}
                  >
                    <LineView line={line(text, { tone, mono })} />{#if share !== null}<i
                        class="fig-meter"
                        style:--share="{share * 100}%"
                      ></i>{/if}
                  </div>{/snippet}
              </Reserved>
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

  .narrow-table td:not(.first) :global(.fig-line) {
    width: auto;
  }

  .turned-heads {
    border-spacing: 0.12em 0.3em;
  }

  .turned-heads th {
    vertical-align: bottom;
  }

  .turned-heads th span {
    writing-mode: vertical-rl;
    max-height: 11em;
    text-align: end;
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
    margin: 0.07em 0.14em;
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
