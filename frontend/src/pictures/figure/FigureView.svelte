<script lang="ts">
  import { presentation } from '../../settings/presentation.svelte';
  import { localize } from '../../text/index.svelte';
  import type { Figure, Panel } from '../../wire';
  import BarsView from './BarsView.svelte';
  import { Fit } from './fit.svelte';
  import Fitted from './Fitted.svelte';
  import GraphView from './GraphView.svelte';
  import GridView from './GridView.svelte';
  import LanesView from './LanesView.svelte';
  import ListingView from './ListingView.svelte';
  import { placesOf } from './places';
  import PlotView from './PlotView.svelte';
  import Reserved from './Reserved.svelte';
  import Unseen from '../../parts/Unseen.svelte';

  /** `versions`: all that it will have within the step. `isLow`: its room is wide and low, so it is never turned upright. */
  const {
    figure,
    versions = [],
    label,
    most,
    isLow = false,
  }: {
    figure: Figure;
    versions?: readonly Figure[] | undefined;
    label: string;
    most?: number;
    isLow?: boolean;
  } = $props();
  /** The largest type of graphs on a projector, in rem. */
  const MOST_PRESENTED = 2.3;
  /** A student's own screen is read from near. */
  const LEAST_LOW = 0.85;
  const fit = new Fit();
  const across = $derived((versions.at(-1) ?? figure).across && !fit.upright);
  const fillsFrame = $derived(
    presentation.on && !fit.upright && (versions.at(-1) ?? figure).panels.every(({ body }) => body.form === 'graph'),
  );
  const shape = $derived(
    presentation.on || isLow
      ? undefined
      : (versions.at(-1) ?? figure).panels
          .map(({ body }) => (body.form === 'graph' ? body.columns.length : ''))
          .join(''),
  );
  /** A panel is known by its form, and its place among those of that form. */
  const named = ({ panels }: Figure) =>
    panels.map((panel, at) => ({
      ...panel,
      id: `${panel.body.form} ${panels.slice(0, at).filter(({ body }) => body.form === panel.body.form).length}`,
    }));
  const like = <T extends Panel['body']>({ form }: T, all: (Panel['body'] | undefined)[]) =>
    all.map((each) => (each?.form === form ? (each as T) : undefined));
  const places = $derived(
    placesOf(
      named(figure),
      fit.reserved(versions).map(named),
      ({ id }) => id,
      ({ id }) => id,
    ),
  );
</script>

{#snippet content(body: Panel['body'], all: (Panel['body'] | undefined)[])}
  {#if body.form === 'graph'}<GraphView graph={body} versions={like(body, all)} />
  {:else if body.form === 'lanes'}<LanesView lanes={body} versions={like(body, all)} />
  {:else if body.form === 'bars'}<BarsView bars={body} versions={like(body, all)} halved={across} />
  {:else if body.form === 'grid'}<GridView grid={body} versions={like(body, all)} />
  {:else if body.form === 'plot'}<PlotView plot={body} versions={like(body, all)} />
  {:else}<ListingView listing={body} versions={like(body, all)} />{/if}
{/snippet}

<Fitted
  content={figure}
  {label}
  most={most ?? (fillsFrame ? MOST_PRESENTED : undefined)}
  least={isLow ? LEAST_LOW : 1}
  {shape}
  {fit}
  mayBeTall={presentation.on}
  tightest={1}
  tightens={(room) => fit.upright && room.scrollWidth > room.clientWidth}
>
  <div class={['panels flex middle', { across }]}>
    {#each places as { id, now, versions: all } (id)}
      {const { body } = $derived(now ?? all.findLast(Boolean)!)}
      {const bodies = $derived(all.map((each) => each?.body))}
      <div class={[`panel grid ${body.form}-panel`, { titled: [now, ...all].some((each) => each?.title) }]}>
        <Reserved now={now?.title} versions={all.map((each) => each?.title)}>
          {#snippet children(title)}<h2 class="muted weight-600">{localize(title)}</h2>{/snippet}
        </Reserved>
        {#if now}{@render content(body, bodies)}{:else}<Unseen>{@render content(body, bodies)}</Unseen>{/if}
      </div>
    {/each}
  </div>
</Fitted>

<style>
  .panels {
    flex: 1;
    flex-direction: column;
    gap: 0.9em;
  }

  .across {
    flex-direction: row;
    gap: 1.2em;
  }

  .panel {
    flex: 1 1 auto;
    gap: 0.3em;
  }

  .titled {
    grid-template-rows: auto 1fr;
  }

  .listing-panel {
    flex-grow: 0;
  }

  .plot-panel {
    flex-grow: 4;
  }

  .across .panel + .titled {
    padding-left: 1.2em;
    border-left: 0.1em solid var(--line);
  }

  h2 {
    font-size: 1.1em;
  }
</style>
