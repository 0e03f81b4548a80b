<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import { formatAddress, route, VIEWS } from '../state/route.svelte';
  import { settings } from '../state/settings.svelte';
  import { t } from '../text/index.svelte';
  import { toggleStage } from './toggleStage';
  import { keyOfView } from './keyboard';

  /** Fits all views and both buttons into low windows and with large type. */
  const high = $derived((settings.height / settings.rem) * 16);
</script>

<nav class="column gap-4 line-right on-bar" class:low={high < 1060} class:lowest={high < 910} class:words={high < 700} aria-label={t('view.navigation')}>
  {#each VIEWS as view (view)}
    <a class="grid text-center muted tight gap-4 leading-tight justify-center rounded"
      href={formatAddress({ view, choice: route.choice })}
      aria-current={route.view === view ? 'page' : undefined}
      data-testid="view-{view}"
      title="{t(`view.${view}`)} ({keyOfView(view)})"
      onclick={(event) => {
        event.preventDefault();
        route.go(view);
      }}
    >
      {#if high >= 700}<Icon name={view} size={high < 910 ? 1.2 : 1.45} />{/if}
      <span>{t(`view.${view}`)}</span>
    </a>
  {/each}
  <span class="tools flex gap-6">
    <button class="muted border rounded" aria-pressed={settings.beside && settings.roomForTwo && !route.isCluster} aria-label={t('top.beside')} title={t('top.beside')} data-testid="beside" onclick={toggleStage}><Icon name="compare" size={1.3} /></button>
  </span>
</nav>

<style>
  nav {
    grid-area: rail;
    width: 5.8rem;
    padding: 0.4rem 0.3rem;
    overflow-y: auto;
    scrollbar-width: none;
  }

  a {
    padding: 0.42rem 0.1rem 0.38rem;
    border: var(--stroke) solid transparent;
    text-decoration: none;
  }

  .low {
    gap: 0;
  }

  .low a {
    gap: var(--space-2);
    padding-block: 0.28rem 0.24rem;
  }

  .lowest {
    padding-block: 0.2rem;
  }

  .lowest a {
    gap: 0;
    padding-block: 0.22rem 0.18rem;
    line-height: 1.1;
  }

  .words a {
    padding-block: 0.4rem;
  }

  .lowest .tools {
    padding-top: 0.2rem;
  }

  .lowest .tools button {
    padding: 0.2rem 0.5rem;
  }

  a:hover {
    color: var(--ink);
    background: var(--card);
  }

  a[aria-current] {
    border-color: var(--brass);
    background: var(--card);
    color: var(--ink);
    font-weight: 600;
  }

  a[aria-current] :global(svg) {
    color: var(--brass);
  }

  .tools {
    justify-content: center;
    margin-top: auto;
    padding-top: 0.5rem;
  }

  .tools button {
    padding: 0.5rem;
  }

  .tools button:hover {
    color: var(--ink);
  }

  .tools [aria-pressed='true'] {
    border-color: var(--brass);
    color: var(--brass);
  }
</style>
