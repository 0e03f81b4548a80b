<!-- The four places of the navigation. A phone has them in a menu. -->
<script lang="ts">
  import Dropdown from '../parts/Dropdown.svelte';
  import Icon from '../parts/Icon.svelte';
  import { settings } from '../settings/settings.svelte';
  import { t } from '../text/index.svelte';
  import { currentPlace, PLACES, viewOf } from './entries';
  import ViewLink from './ViewLink.svelte';
</script>

{#snippet links(look: string)}
  {#each PLACES as place (place.word)}
    {const { home, word } = $derived(place)}
    <ViewLink entry={home} view={viewOf(home)} {look} isCurrent={place === currentPlace()}>{t(word)}</ViewLink>
  {/each}
{/snippet}

<nav class={['flex rigid', { 'h-full': !settings.phone }]} aria-label={t('place.all')}>
  {#if settings.phone}
    <Dropdown class="button small" label={t(currentPlace().word)} testid="places" opens="below-end">
      {#snippet face()}{t(currentPlace().word)}<Icon name="chevron" size={0.9} />{/snippet}
      {@render links('list-row')}
    </Dropdown>
  {:else}{@render links('tab aligned nowrap weight-600 text-18')}{/if}
</nav>

<style>
  nav :global(a.tab) {
    padding-inline: var(--space-12);
    border-block: var(--stroke-strong) solid transparent;
    color: var(--muted);
  }

  nav :global(a:is(:hover, [aria-current])) {
    color: var(--brass);
  }

  nav :global(.tab[aria-current]) {
    border-bottom-color: var(--brass);
  }
</style>
