<!-- The Kubernetes Events of an object, its owners and what it owns. It fits a side panel as well as a wide view. -->
<script lang="ts">
  import { store } from '../state/store.svelte';
  import { clockText } from '../text/format';
  import { t } from '../text/index.svelte';
  import '../text/later';
  import RelativeLink from './RelativeLink.svelte';
  import { idOf, type ObjectName, shownObject } from './shownObject.svelte';

  const FIRST_EVENTS = 5;

  const { resource, namespace, name }: ObjectName = $props();
  const shown = shownObject(() => ({ resource, namespace, name }));
  const id = $derived(idOf({ resource, namespace, name }));
  /** The object whose Events are all shown. */
  let expanded = $state('');
</script>

{#if shown.value}
  {const { events, family, more_family } = $derived(shown.value)}
  {#if family.length > 1}
    <section data-testid="object-owners">
      <h3 class="muted below-8">{t('objects.owners')}</h3>
      <ul>
        {#each family as relative (relative.uid)}
          <li class={{ 'line-left': relative.depth > 0 }} style:margin-left="{relative.depth * 0.75}rem">
            <RelativeLink {relative} isCurrent={relative.id === id} />
          </li>
        {/each}
      </ul>
      {#if more_family > 0}<p class="muted above-4">{t('objects.moreOwned', { count: more_family })}</p>{/if}
    </section>
  {/if}
  <section data-testid="object-events">
    <h3 class="muted below-8">{t('objects.events')}</h3>
    <ul>
      {#each expanded === id ? events : events.slice(0, FIRST_EVENTS) as event (event.id)}
        <li class="pad-4-0 break-anywhere">
          <p class="flex wrapping items-baseline gap-0-8">
            <b class={{ 'text-amber': event.type !== 'Normal' }}>
              {event.type === 'Normal' ? '' : `${event.type}: `}{event.reason}{event.count > 1
                ? ` ×${event.count}`
                : ''}
            </b>
            <button class="link mono tight push-end" onclick={() => store.scrubTo(event.last_ns)}>
              {clockText(event.last_ns).split('.')[0]}
            </button>
          </p>
          <p>{event.message} <span class="muted">{event.source}</span></p>
        </li>
      {:else}<li class="muted">{t('objects.noEvents')}</li>{/each}
    </ul>
    {#if expanded !== id && events.length > FIRST_EVENTS}
      <button class="link" onclick={() => (expanded = id)}>{t('objects.olderEvents')}</button>
    {/if}
  </section>
{/if}

<style>
  /* The side panel's own rule for h3 is meant for its title. */
  section h3.muted {
    font-size: var(--text-16);
    font-weight: 600;
  }
</style>
