<script lang="ts">
  import { backend } from '../backends/current';
  import { settings } from '../settings/settings.svelte';
  import { store } from '../state/store.svelte';
  import { clockText, rateText, secondsText } from '../text/format';
  import { t } from '../text/index.svelte';
  import Icon from '../parts/Icon.svelte';
  import IconButton from '../parts/IconButton.svelte';
  import { attempt } from '../actions/actions';
  import { fork } from '../actions/branches';
  import { hasLanes, lanes } from './availability/shown.svelte';
  import Overloaded from './Overloaded.svelte';
  import Speed from './Speed.svelte';
  import TimeBar from './TimeBar.svelte';
  import Transport from './Transport.svelte';

  const rate = $derived(store.pace.paused ? store.rate : store.rate || store.pace.rate);
  const mostRate = $derived(store.pace.paused ? null : store.pace.most_rate);
  let forking = $state(false);
  let expanded = $state(false);
  /** A phone has one row until it is expanded. */
  const brief = $derived(settings.phone && !expanded);

  /** Updated no faster than people can read, because each change makes the browser draw most of the screen again. */
  const DIGITS_MS = 120;
  let digits = $state(clockText(store.ns));
  let changedAt = 0;

  $effect(() => {
    const ns = store.ns;
    const change = () => {
      digits = clockText(ns);
      changedAt = performance.now();
    };
    // Changes together with what else this frame changes, and after the last frame of all.
    if (performance.now() - changedAt >= DIGITS_MS) change();
    else {
      const later = setTimeout(change, changedAt + 2 * DIGITS_MS - performance.now());
      return () => clearTimeout(later);
    }
  });

  async function branchHere(): Promise<void> {
    forking = true;
    await attempt(fork(store.ns));
    forking = false;
  }
</script>

<footer class={['grid on-bar', { phone: settings.phone, brief }]}>
  {#if hasLanes() && lanes.areOpen}{#await import('./availability/ServiceLanes.svelte') then { default: ServiceLanes }}<ServiceLanes />{/await}{/if}
  <div class="left aligned gap-8">
    <Transport {brief} />
    {#if !brief}<div data-need={backend.hasEnd ? undefined : 'act'}><Speed /></div>{/if}
  </div>
  <div class={['clock grid min-w-0', { idle: store.live && !store.isBehind && mostRate == null }]}>
    <output class={['mono time weight-500 tight text-20', { past: !store.live || store.isBehind }]} data-testid="clock" data-ns={store.ns} aria-label={t('clock.label')}>{digits}</output>
    <p class="muted aligned nowrap gap-8">
      {#if !store.live}
        <button class="live touch weight-650 rounded-card on-brass" onclick={() => store.backToLive()} data-testid="back-to-live">{t(backend.hasEnd ? 'saved.end' : 'clock.live')}</button>
        <button data-need="branch" class="here touch aligned text-brass weight-600 gap-4 rounded-card" title={t('branch.hereHint')} disabled={forking} onclick={branchHere} data-testid="branch-here"><Icon name="branch" size={1} />{t('branch.here')}</button>
      {:else if store.isBehind}
        <button class="live touch weight-650 rounded-card on-brass" title={t('animation.behindHint')} onclick={() => store.backToLive()} data-testid="catch-up">{t('clock.live')}</button>
        {#if mostRate != null}
          <Overloaded rate={mostRate} />
        {:else}
          <span class="clip text-brass weight-600 no-phone" data-testid="behind">{t('animation.behind', { time: secondsText(Math.max(1, Math.floor(store.endNs / 1e9) - store.second) * 1e9) })}</span>
        {/if}
      {:else if store.pace.waiting_requests > 0 && store.pace.paused}
        <span class="waiting clip text-amber weight-600" title={t('clock.waiting', { count: store.pace.waiting_requests })}>{t('clock.waiting', { count: store.pace.waiting_requests })}</span>
      {:else if mostRate != null}
        <Overloaded rate={mostRate} />
      {:else}
        <span class="rate text-ink weight-650" data-testid="rate">{rate < 1e-4 ? t('speed.still') : t('speed.rate', { rate: rateText(rate) })}</span>
      {/if}
    </p>
  </div>
  {#if !brief || lanes.areOpen}
    <div class="aligned">
      <button class={['services touch aligned push-end gap-4 muted weight-600', { unseen: !hasLanes() }]} title={t('service.lanes')} aria-expanded={lanes.areOpen} data-testid="lanes-toggle" onclick={() => (lanes.areOpen = !lanes.areOpen)}>{t('service.all')}<Icon name="chevron" size={1} /></button>
    </div>
  {/if}
  <div class="line grid min-w-0"><TimeBar /></div>
  {#if settings.phone}<IconButton icon="chevron" label={t('transport.all')} aria-expanded={expanded} data-testid="clock-expand" onclick={() => (expanded = !expanded)} />{/if}
</footer>

<style>
  footer {
    grid-area: bottom;
    /* The text next to the clock changes in width; the timeline must stay in place under the pointer. */
    grid-template-columns: auto 14.5rem 5.6rem minmax(0, 1fr);
    grid-template-rows: auto 3.5rem;
    column-gap: var(--space-12);
    padding: 0 var(--space-16) var(--space-2);
  }

  footer > div {
    grid-row: 2;
  }

  footer > :global(section) {
    --name-width: 20.85rem;
    --name-gap: var(--space-12);
    grid-area: 1 / 2 / 2 / 5;
  }

  .phone > :global(section) {
    --name-width: 5.5rem;
    --name-gap: var(--space-8);
    flex-basis: 100%;
    margin-block: calc(-1 * var(--space-4));
  }

  .clock {
    align-content: center;
    line-height: 1.1;
  }

  .services {
    min-height: 2rem;
  }

  .services[aria-expanded='false'] > :global(svg) {
    rotate: 180deg;
  }

  .past {
    color: var(--brass);
  }

  p,
  p button {
    min-height: 24px;
  }

  .rate {
    min-width: 3.2rem;
  }

  .live {
    padding: var(--space-2) var(--space-12);
  }

  .here {
    padding: var(--space-2) var(--space-8);
    border: var(--stroke) solid var(--brass);
  }

  @media (max-width: 900px) {
    footer {
      column-gap: var(--space-4);
    }
  }

  .phone {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-4) var(--space-8);
    height: auto;
    padding: var(--space-4) var(--space-8);
  }

  .phone .left,
  .phone .clock {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-4) var(--space-8);
  }

  .phone .left :global(.flex) {
    flex-wrap: wrap;
  }

  .phone .line {
    flex: 1 1 7rem;
  }

  .phone:not(.brief) .line {
    flex-basis: 70%;
  }

  .brief :is(.idle, .time, .here) {
    display: none;
  }
</style>
