<script lang="ts">
  import Dropdown from '../parts/Dropdown.svelte';
  import Icon from '../parts/Icon.svelte';
  import { settings } from '../settings/settings.svelte';
  import { t } from '../text/index.svelte';
  import { currentPlace, type Entry, entriesOf, isCurrent } from './entries';
  import ViewLink from './ViewLink.svelte';

  const { main, more } = $derived(entriesOf(currentPlace(), settings.phone));
</script>

{#snippet link(entry: Entry, look: string)}
  <ViewLink {entry} view={entry.views[0]!} {look} isCurrent={isCurrent(entry)}><Icon name={entry.icon} size={1.45} /><span>{t(entry.word)}</span></ViewLink>
{/snippet}

{#if main.length > 0}
  <nav class={['flex on-bar', { across: settings.upright }]} aria-label={t('view.navigation')}>
    {#each main as entry (entry.id)}{@render link(entry, 'entry')}{/each}
    {#if more.length > 0}
      <Dropdown class="entry" label={t('view.more')} testid="view-more" opens={settings.upright ? 'above-end' : 'beside'} aria-current={more.some(isCurrent) ? 'page' : undefined}>
        {#snippet face()}<Icon name="ellipsis" size={1.45} /><span>{t('view.more')}</span>{/snippet}
        {#each more as entry (entry.id)}{@render link(entry, 'list-row')}{/each}
      </Dropdown>
    {/if}
  </nav>
{/if}

<style>
  nav {
    grid-area: rail;
    flex-direction: column;
    width: 6.5rem;
    padding: var(--space-4);
    border-right: var(--stroke) solid var(--line);
    overflow-y: auto;
    scrollbar-width: none;
  }

  nav :global(.entry) {
    display: grid;
    flex: 0 1 4.4rem;
    place-content: center;
    justify-items: center;
    border: var(--stroke) solid transparent;
    border-radius: var(--radius);
    color: var(--muted);
    letter-spacing: -0.03em;
    white-space: nowrap;
  }

  nav :global(.entry:hover) {
    color: var(--ink);
    background: var(--card);
  }

  nav :global([aria-current]) {
    border-color: var(--brass);
    background: var(--card);
    color: var(--ink);
  }

  nav :global([aria-current] svg) {
    color: var(--brass);
  }

  .across {
    flex-direction: row;
    width: auto;
    padding-inline: 0;
    border-top: var(--stroke) solid var(--line);
    border-right: 0;
  }

  .across :global(.entry) {
    flex: 1 1 auto;
    min-width: var(--touch);
    min-height: 3.2rem;
  }

  @media (max-width: 380px) {
    .across :global(.entry) {
      font-size: 0.87em;
    }
  }
</style>
