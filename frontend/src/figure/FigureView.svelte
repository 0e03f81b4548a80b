<script lang="ts">
  import { presentation } from '../shell/presentation.svelte';
  import { localize } from '../text/index.svelte';
  import type { Figure } from '../wire';
  import BarsView from './BarsView.svelte';
  import { Fit } from './fit.svelte';
  import Fitted from './Fitted.svelte';
  import GraphView from './GraphView.svelte';
  import GridView from './GridView.svelte';
  import LanesView from './LanesView.svelte';
  import ListingView from './ListingView.svelte';
  import PlotView from './PlotView.svelte';

  /** `versions`: all that it will have within the step. */
  const { figure, label, most }: { figure: Figure; versions?: readonly Figure[] | undefined; label: string; most?: number } = $props();
  const fit = new Fit();
  const across = $derived(figure.across && !fit.upright);
  const shape = $derived(presentation.on ? undefined : figure.panels.map(({ body }) => (body.form === 'graph' ? body.columns.length : '')).join(''));
</script>

<Fitted content={figure} {label} {most} {shape} {fit}>
  <div class="panels flex middle" class:across>
    {#each figure.panels as { title, body }, index (index)}
      <div class="panel grid {body.form}-panel" class:titled={title}>
        {#if title}<h2 class="muted weight-600">{localize(title)}</h2>{/if}
        {#if body.form === 'graph'}<GraphView graph={body} />
        {:else if body.form === 'lanes'}<LanesView lanes={body} />
        {:else if body.form === 'bars'}<BarsView bars={body} halved={across} />
        {:else if body.form === 'grid'}<GridView grid={body} />
        {:else if body.form === 'plot'}<PlotView plot={body} />
        {:else}<ListingView listing={body} />{/if}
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
