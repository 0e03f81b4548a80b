<script lang="ts">
  import Tabs from '../../parts/Tabs.svelte';
  import { route } from '../../state/route.svelte';
  import { t } from '../../text/index.svelte';
  import '../../text/later';
  import EventList from './EventList.svelte';
  import Logs from './Logs.svelte';
  import Milestones from './Milestones.svelte';

  const TABS = ['list', 'logs', 'marks'] as const;
  const tab = $derived(TABS.find((name) => name === route.part) ?? 'list');
  const open = (name: string) => route.set({ view: 'events', part: name === 'list' ? '' : name, choice: route.choice });
</script>

<section class="view grid h-full one-column head-and-rest" data-testid="events-view">
  <div class="tabs line-bottom">
    <Tabs label={t('view.events')} tabs={TABS} selected={tab} nameOf={(name) => t(`events.tab.${name}`)} onselect={open} testid="events-tab" />
  </div>
  <div class="body min-w-0 min-h-0" role="tabpanel" aria-label={t(`events.tab.${tab}`)}>
    {#if tab === 'list'}<EventList />{:else if tab === 'logs'}<Logs />{:else}<Milestones />{/if}
  </div>
</section>

<style>
  .tabs {
    padding: var(--space-8) var(--space-16) 0;
  }
</style>
