<script lang="ts">
  import 'uplot/dist/uPlot.min.css';
  import { untrack } from 'svelte';
  import Icon from '../../parts/Icon.svelte';
  import { api } from '../../state/api';
  import { currentBranch } from '../../state/currentBranch.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import '../../text/later';
  import type { MetricsReply } from '../../wire';
  import Chart from './Chart.svelte';
  import { around, chartsOf, following, type TimeSpan, zoomed } from './charts';

  const EVERY_MS = 1000;
  const SPANS = { '1m': 60e9, '5m': 300e9, '15m': 900e9, '1h': 3600e9, all: null } as const;
  let span = $state<keyof typeof SPANS>('5m');
  let zoom = $state.raw<TimeSpan | null>(null);
  let reply = $state.raw<MetricsReply | null>(null);
  let fetched = $state.raw<TimeSpan>({ fromNs: 0, toNs: 10e9 });
  let failed = $state(false);
  let width = $state(1400);
  let asking = false;

  const columns = $derived(Math.max(1, Math.min(4, Math.floor(width / settings.rem / 24))));

  function wanted(): TimeSpan {
    if (zoom) return zoom;
    if (store.live) return following(store.endNs, SPANS[span]);
    return around(fetched, store.ns, store.endNs, SPANS[span]);
  }

  async function ask(): Promise<void> {
    if (asking) return;
    asking = true;
    const asked = wanted();
    try {
      const found = await api.metrics(asked.fromNs, asked.toNs, Math.round(width / columns / 3));
      reply = found;
      fetched = asked;
      failed = false;
    } catch {
      failed = true;
    }
    asking = false;
  }

  // Fetches at once for another time span, and once a second while time runs.
  $effect(() => {
    void [span, zoom, currentBranch.id, store.live, columns];
    if (store.endNs > 0) untrack(() => void ask());
  });
  const known = $derived(store.endNs > 0);
  $effect(() => {
    if (!known) return;
    let seen = '';
    const timer = setInterval(() => {
      const asked = wanted();
      const now = `${asked.fromNs} ${asked.toNs} ${zoom ? store.endNs : ''}`;
      if (document.hidden || (now === seen && reply)) return;
      seen = now;
      void ask();
    }, EVERY_MS);
    return () => clearInterval(timer);
  });

  function move(factor: number, shift = 0): void {
    zoom = zoomed(zoom ?? fetched, factor, shift);
  }
</script>

<section class="charts scroll grid h-full gap-12 head-and-rest" aria-label={t('view.charts')} bind:clientWidth={width} data-testid="charts-view">
  <header class="toolbar">
    <h2>{t('view.charts')}</h2>
    <div class="toolbar" role="group" aria-label={t('chart.span')}>
      {#each Object.keys(SPANS) as (keyof typeof SPANS)[] as name (name)}
        <button class="button" aria-pressed={span === name && zoom === null} data-testid="span-{name}" onclick={() => { span = name; zoom = null; }}>{t(`chart.span.${name}`)}</button>
      {/each}
    </div>
    <div class="toolbar" role="group" aria-label={t('chart.zoom')}>
      <button class="button" title={t('chart.earlier')} aria-label={t('chart.earlier')} onclick={() => move(1, -0.5)}>‹</button>
      <button class="button" title={t('chart.closer')} aria-label={t('chart.closer')} data-testid="chart-closer" onclick={() => move(0.5)}><Icon name="plus" size={1.1} /></button>
      <button class="button" title={t('chart.further')} aria-label={t('chart.further')} onclick={() => move(2)}><Icon name="minus" size={1.1} /></button>
      <button class="button" title={t('chart.later')} aria-label={t('chart.later')} onclick={() => move(1, 0.5)}>›</button>
      {#if zoom}<button class="button" data-testid="chart-whole" onclick={() => (zoom = null)}>{t('chart.follow')}</button>{/if}
    </div>
    <p class="muted toolbar">
      <span class="inline-aligned gap-6"><i class="band"></i>{t('chart.noLeader')}</span>
      <span class="inline-aligned gap-6"><i class="line fault"></i>{t('chart.fault')}</span>
      <span class="inline-aligned gap-6"><i class="line heal"></i>{t('chart.heal')}</span>
      <span class="inline-aligned gap-6"><i class="line leader"></i>{t('chart.leader')}</span>
      <span class="inline-aligned gap-6"><i class="line now"></i>{t('chart.now')}</span>
    </p>
  </header>
  {#if reply}
    {const shown = $derived(reply)}
    <div class="parts grid gap-12" style:--columns={columns}>
      {#each chartsOf(shown) as plan (plan.id)}
        <Chart {plan} reply={shown} span={fetched} onzoom={(asked) => (zoom = asked)} onreset={() => (zoom = null)} />
      {/each}
    </div>
  {:else}
    <p class="empty muted" role="status">{failed ? t('app.failed') : t('chart.loading')}</p>
  {/if}
</section>

<style>
  .charts {
    padding: var(--space-12) var(--space-16) var(--space-12);
  }

  i {
    display: inline-block;
  }

  .band {
    width: 1.1rem;
    height: 1rem;
    background: color-mix(in srgb, var(--red) 30%, transparent);
  }

  .line {
    height: 1.1rem;
    border-left: 0.15rem solid var(--violet);
  }

  .fault {
    border-left: 0.15rem dashed var(--red);
  }

  .heal {
    border-left: 0.15rem dotted var(--ok);
  }

  .now {
    border-left-color: var(--brass);
  }

  .parts {
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    grid-auto-rows: minmax(min-content, 1fr);
  }
</style>
