<script lang="ts">
  import IconButton from '../../parts/IconButton.svelte';
  import Tabs from '../../parts/Tabs.svelte';
  import { Loader } from '../../inspector/loader.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { api } from '../../state/api';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { clockText, durationText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import type { ObjectRow, ObjectReply } from '../../wire';
  import HistoryTab from './HistoryTab.svelte';
  import Overview from './Overview.svelte';
  import YamlTab from './YamlTab.svelte';

  const { id, row, isListed, onclose }: { id: string; row: ObjectRow | undefined; isListed: boolean; onclose: () => void } = $props();

  const TABS = ['overview', 'yaml', 'history'] as const;
  const tab = $derived(TABS.find((item) => item === route.part) ?? 'overview');
  const show = (item: string) => route.set({ view: 'objects', part: item === 'overview' ? '' : item, choice: route.choice });
  const place = $derived(id.split('/'));
  const name = $derived(place[3] ?? '');
  const loader = new Loader<{ id: string; view: ObjectReply }>();
  $effect(() => {
    const mine = id;
    if (row && tab === 'yaml') void loader.ask(`${id} ${row.revision}`, async () => ({ id: mine, view: await api.object(place[1]!, place[2]!, name, { at_ns: Math.round(store.ns) }) }), loader.value?.id === id);
  });
  const view = $derived(loader.value?.id === id ? loader.value.view : null);
</script>

<article class="detail column min-w-0 h-full line-left on-bar" data-testid="object-detail" data-object={id}>
  <header class="flex items-start gap-12">
    <div class="grow min-w-0">
      <p class="muted">{row?.kind ?? place[1]}{place[2] ? ` · ${place[2]}` : ''}</p>
      <h2 class="mono break-anywhere tight text-20" data-testid="object-name">{name}</h2>
      {#if row}
        <p class="facts muted flex wrapping">
          <span>{t('objects.version')} <span class="mono">{row.revision}</span></span>
          <span>{t('objects.since', { time: durationText(Math.max(0, store.second * 1e9 - row.created_ns)) })}</span>
          {#if row.deleting}<span class="text-red">{t('objects.deleting')}</span>{:else if row.summary}<span class="summary text-ink">{row.summary}</span>{/if}
        </p>
      {/if}
    </div>
    <IconButton icon="cross" label={t('inspect.close')} onclick={onclose} />
  </header>
  <div class="tabs line-bottom pad-0-16"><Tabs label={name} tabs={TABS} selected={tab} nameOf={(item) => t(`objects.tab.${item}`)} onselect={show} testid="object-tab" /></div>
  <div class="body grow min-h-0" role="tabpanel" aria-label={t(`objects.tab.${tab}`)}>
    {#if tab === 'history'}<HistoryTab {id} revision={row?.revision ?? 0} />
    {:else if tab === 'yaml' && (row || view)}{#key `${id} ${store.run?.id}`}<YamlTab {id} {view} />{/key}
    {:else if !row}
      <p class="empty muted">{t(isListed ? 'inspect.gone' : 'inspect.loading')}</p>
    {:else}{#key id}<Overview {row} />{/key}{/if}
  </div>
  {#if !store.live && row}<p class="asOf aligned text-brass gap-8 line-top"><Icon name="eye" size={0.95} />{t('objects.asOf', { time: clockText(store.ns) })}</p>{/if}
</article>

<style>
  header {
    padding: var(--space-16) var(--space-24) var(--space-6);
  }

  .facts {
    gap: var(--space-2) var(--space-16);
  }

  .asOf {
    padding: var(--space-4) var(--space-24);
  }

  :global([data-phone]) header {
    padding: var(--space-4) var(--space-12);
  }

  :global([data-phone]) .detail {
    overflow-y: auto;
  }

  :global([data-phone]) .body {
    min-height: 20rem;
  }
</style>
