<script lang="ts">
  import Dropdown from '../parts/Dropdown.svelte';
  import Icon from '../parts/Icon.svelte';
  import { exercise } from '../state/exercise.svelte';
  import { formatAddress, route } from '../state/route.svelte';
  import { settings } from '../settings/settings.svelte';
  import { t } from '../text/index.svelte';
  import { type Entry, entriesOf, keyOf, viewOf } from './entries';

  const { main, more } = $derived(entriesOf(settings.upright));
  const view = $derived(route.view === 'exercise' && exercise.record?.steps ? 'course' : route.view);
  const other = $derived(more.find(({ views }) => views.includes(route.view)));
</script>

{#snippet link(entry: Entry, look: string)}
  <a
    class={look}
    href={formatAddress({ view: viewOf(entry), choice: route.choice })}
    aria-current={entry.views.includes(view) ? 'page' : undefined}
    data-testid="view-{entry.id}"
    data-need={entry.need}
    title="{t(entry.word)} ({keyOf(entry)})"
    onclick={(event) => {
      event.preventDefault();
      if (settings.phone) route.choice = null; // its sheet would take half of the next view
      route.go(viewOf(entry));
    }}
  >
    <Icon name={entry.icon} size={1.45} /><span>{t(entry.word)}</span>
  </a>
{/snippet}

<nav class="flex on-bar" class:across={settings.upright} aria-label={t('view.navigation')}>
  {#each main as entry (entry.id)}{@render link(entry, 'entry')}{/each}
  <Dropdown class="entry" label={t('view.more')} testid="view-more" opens={settings.upright ? 'above-end' : 'beside'} aria-current={other ? 'page' : undefined}>
    {#snippet face()}<Icon name="ellipsis" size={1.45} /><span>{t('view.more')}</span>{/snippet}
    {#each more as entry (entry.id)}{@render link(entry, 'list-row')}{/each}
  </Dropdown>
</nav>

<style>
  nav {
    grid-area: rail;
    flex-direction: column;
    width: 5.8rem;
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

  a {
    color: inherit;
    text-decoration: none;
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
    border-top: var(--stroke) solid var(--line);
    border-right: 0;
  }

  .across :global(.entry) {
    flex: 1 1 auto;
    min-width: var(--touch);
    min-height: 3.2rem;
  }
</style>
