<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { componentName } from '../../parts/names';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import { showAll } from './keys';
  import { nameOf } from './naming';
  import { open, type Opened, pathTo } from './opened.svelte';

  const path = $derived(pathTo(route.open));
  const label = (what: Opened) => {
    const component = what.kind === 'component' ? store.table('component').get(what.id) : undefined;
    return component ? componentName(component) : nameOf(what);
  };
</script>

{#if path.length > 0}
  <nav class="on-bar absolute border rounded pad-4-16" aria-label={t('stage.where')} data-testid="breadcrumbs" data-still>
    <ol class="aligned gap-8">
      <li class="aligned gap-8"><button class="muted weight-600" onclick={showAll}>{t('stage.cluster')}</button></li>
      {#each path as what, i (`${what.kind}:${what.id}`)}
        <li class="aligned gap-8">
          <Icon name="chevron" size={0.9} />
          {#if i < path.length - 1}<button class="muted weight-600" onclick={() => open(what)}>{label(what)}</button>
          {:else}<b aria-current="location">{label(what)}</b>{/if}
        </li>
      {/each}
    </ol>
  </nav>
{/if}

<style>
  nav {
    z-index: 4;
    left: 0.75rem;
    top: 0.5rem;
  }

  li :global(svg) {
    rotate: -90deg;
    color: var(--muted);
  }

  button {
    min-height: 1.75rem;
  }

  button:hover {
    color: var(--ink);
    text-decoration: underline;
    text-underline-offset: 0.2em;
  }
</style>
