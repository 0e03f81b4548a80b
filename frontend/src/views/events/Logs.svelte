<script lang="ts">
  import { onMount } from 'svelte';
  import Icon from '../../parts/Icon.svelte';
  import { fullName } from '../../parts/names';
  import { api } from '../../state/api';
  import { currentBranch } from '../../state/currentBranch.svelte';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { clockText } from '../../text/format';
  import { localize, t, tryText } from '../../text/index.svelte';
  import type { LogPage, LogRow } from '../../wire';
  import { PAGE, Reader } from './reader.svelte';
  import VirtualList from './VirtualList.svelte';

  const LOOK_MS = 500;
  const LEVELS = ['info', 'warning', 'error', 'fatal'] as const;
  let component = $state(route.choice?.kind === 'component' ? route.choice.id : '');
  let level = $state<(typeof LEVELS)[number]>('info');
  let text = $state('');
  let states = $state(true);
  let list = $state<ReturnType<typeof VirtualList<LogRow>>>();
  const reader = new Reader<LogRow, LogPage>((place) => api.logs({ component, level: level === 'info' ? '' : level, text: text.trim(), states: states ? null : 'false', ...place, limit: PAGE }));
  const selected = $derived(route.choice?.kind === 'event' ? route.choice.id : null);
  const components = $derived([...store.table('component').values()].sort((a, b) => (a.id < b.id ? -1 : 1)));
  const lines = $derived(reader.page?.lines ?? {});
  // The counts are only known for the present.
  const countOf = (id: string) => (store.live ? (lines[id] ?? 0) : '');
  const total = $derived(Object.values(lines).reduce((sum, count) => sum + count, 0));

  $effect(() => {
    void [component, level, states, currentBranch.id, store.runId];
    const waits = setTimeout(
      () => {
        reader.following = true;
        void reader.restart(store.live ? {} : { at_ns: Math.round(store.ns) });
      },
      text === '' ? 0 : 200,
    );
    return () => clearTimeout(waits);
  });
  onMount(() => {
    const timer = setInterval(() => void reader.keepUp(store.live ? null : store.ns), LOOK_MS);
    return () => clearInterval(timer);
  });

  function choose(row: LogRow): void {
    reader.following = false;
    store.scrubTo(row.t_ns);
    route.choose({ kind: 'event', id: row.event });
  }
</script>

<div class="logs grid h-full" data-testid="logs">
  <nav class="components scroll line-right pad-8" aria-label={t('events.component')}>
    <button class="list-row between tight" aria-pressed={component === ''} onclick={() => (component = '')}><span>{t('logs.all')}</span><span class="mono muted">{store.live ? total : ''}</span></button>
    {#each components as item (item.id)}
      <button class="list-row between tight" aria-pressed={component === item.id} data-testid="logs-of-{item.id}" onclick={() => (component = item.id)}>
        <span class="clip mono">{item.host}/{item.name}</span><span class="mono muted">{countOf(item.id)}</span>
      </button>
    {/each}
  </nav>
  <div class="reading grid min-w-0 min-h-0 one-column head-and-rest">
    <div class="toolbar" role="search">
      <label class="text"><span class="sr">{t('logs.text')}</span><input type="search" bind:value={text} placeholder={t('logs.text')} maxlength="200" data-testid="logs-text" /></label>
      <label><span class="sr">{t('logs.level')}</span>
        <select bind:value={level} data-testid="logs-level">{#each LEVELS as name (name)}<option value={name}>{t(`logs.from.${name}`)}</option>{/each}</select>
      </label>
      <label class="check"><input type="checkbox" bind:checked={states} data-testid="logs-states" />{t('logs.states')}</label>
      <span class="spacer"></span>
      {#if reader.page && reader.page.kept_from_ns > 0}<span class="muted">{t('events.forgotten', { time: clockText(reader.page.kept_from_ns) })}</span>{/if}
      {#if reader.following && store.live}<span class="check text-ok"><Icon name="tick" size={0.9} />{t('events.following')}</span>
      {:else}<button class="link" onclick={() => { void reader.follow(); store.backToLive(); }}>{t('events.follow')}</button>{/if}
    </div>
    <div class="rows min-h-0">
      {#if reader.held.rows.length === 0}
        <p class="empty muted">{reader.failed || t(reader.loading ? 'inspect.loading' : text !== '' || level !== 'info' ? 'events.nothingFits' : 'logs.none')}</p>
      {:else}
        <VirtualList
          bind:this={list}
          rows={reader.held.rows}
          height={1.8}
          label={t('events.tab.logs')}
          testid="log"
          {selected}
          bind:following={reader.following}
          atEnd={!reader.held.cut}
          live={store.live}
          onselect={choose}
          onolder={() => void reader.older()}
          onnewer={() => void reader.newer()}
        >
          {#snippet row(item)}
            {#if item.kind === 'line'}
              <p class="line mono {item.level} block h-full tight overflow-hidden" title={localize(item.text)}><span class="muted">{item.stamp}</span> {localize(item.text)}</p>
            {:else}
              <p class={['state aligned h-full tight gap-8 overflow-hidden weight-600', { 'text-red': ['ProcessExited', 'ProcessHung', 'HostCrashed'].includes(item.type) }]}>
                <span class="mono time muted weight-400">{clockText(item.t_ns)}</span>
                <Icon name={['ProcessExited', 'HostCrashed'].includes(item.type) ? 'cross' : item.type === 'ProcessHung' ? 'hang' : 'chevron'} size={0.95} />
                <span class="who">{fullName(item.source)}</span>
                <span>{tryText(`event.type.${item.type}`, item.type)}</span>
                <span class="mono clip text-ink weight-400">{localize(item.text)}</span>
              </p>
            {/if}
          {/snippet}
        </VirtualList>
      {/if}
    </div>
  </div>
</div>

<style>
  .logs {
    grid-template-columns: 19rem minmax(0, 1fr);
    grid-template-rows: minmax(0, 1fr);
  }

  .toolbar {
    padding: var(--space-8) var(--space-16);
    border-bottom: var(--stroke) solid var(--line);
  }

  .text input {
    width: 20rem;
    max-width: 40vw;
  }

  .line,
  .state {
    padding: 0 var(--space-16) 0 var(--space-12);
    white-space: pre;
  }

  .line {
    padding-top: var(--space-4);
    text-overflow: ellipsis;
  }

  .warning {
    color: var(--amber);
  }

  .error,
  .fatal {
    color: var(--red-ink);
  }

  .state {
    color: var(--violet);
    border-block: var(--stroke) dashed var(--line);
  }

  .bad {
    color: var(--red-ink);
  }

  :global([data-upright]) .logs {
    grid-template: 7rem minmax(0, 1fr) / minmax(0, 1fr);
  }

  :global([data-upright]) .components {
    border-bottom: var(--stroke) solid var(--line);
  }

  :global([data-phone]) .state :is(.time, .who) {
    display: none;
  }
</style>
