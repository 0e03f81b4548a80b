<script lang="ts">
  import { eventTitle } from '../../parts/eventTitle';
  import { onMount } from 'svelte';
  import Glyph from '../../parts/Glyph.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Name from '../../parts/Name.svelte';
  import { shortName } from '../../parts/names';
  import { toggleStage } from '../toggleStage';
  import { pressed } from '../../model/pressed';
  import { api } from '../../state/api';
  import { currentBranch } from '../../state/currentBranch.svelte';
  import { route } from '../../state/route.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { clockText } from '../../text/format';
  import { t, tryText } from '../../text/index.svelte';
  import type { EventPage, EventRow } from '../../wire';
  import { ALL, type Filter, isNarrow, queryOf } from './filter';
  import FilterBar from './FilterBar.svelte';
  import { PAGE, Reader } from './reader.svelte';
  import VirtualList from './VirtualList.svelte';

  const LOOK_MS = 400;
  let filter = $state.raw<Filter>(route.choice?.kind === 'flow' ? { ...ALL, flow: route.choice.id } : ALL);
  let list = $state<ReturnType<typeof VirtualList<EventRow>>>();
  const reader = new Reader<EventRow, EventPage>((place) => api.events({ ...queryOf(filter), ...place, limit: PAGE }));
  const selected = $derived(route.choice?.kind === 'event' ? route.choice.id : (reader.held.rows.find((row) => route.choice?.kind === 'message' && row.message === route.choice.id)?.event ?? null));

  const chosen = $derived(selected === null ? undefined : reader.held.rows.find((row) => row.event === selected));

  $effect(() => {
    void filter;
    void currentBranch.id;
    void store.runId;
    const waits = setTimeout(() => {
      reader.following = true;
      void reader.restart(store.live ? {} : { at_ns: Math.round(store.ns) });
    }, filter.text === '' && filter.object === '' ? 0 : 200);
    return () => clearTimeout(waits);
  });
  onMount(() => {
    const timer = setInterval(() => void reader.keepUp(store.live ? null : store.ns), LOOK_MS);
    return () => clearInterval(timer);
  });

  function choose(row: EventRow): void {
    reader.following = false;
    store.scrubTo(row.t_ns);
    route.choose(row.message && store.timeline.messages.get(row.message) ? { kind: 'message', id: row.message } : { kind: 'event', id: row.event });
  }

  function toInstant(): void {
    reader.following = false;
    void reader.restart({ at_ns: Math.round(store.ns) }).then(() => {
      const last = reader.held.rows.at(-1);
      if (last) list?.show(last.event);
    });
  }

  function toEnd(): void {
    void reader.follow();
    store.backToLive();
  }

  function keys(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey || (event.target as HTMLElement).closest('input, textarea, select, dialog')) return;
    const key = pressed(event);
    if (key === 'j') list?.step(1);
    else if (key === 'k') list?.step(-1);
    else return;
    event.preventDefault();
  }
</script>

<svelte:window onkeydown={keys} />

<div class="reading grid min-w-0 h-full one-column">
  <FilterBar {filter} counts={reader.page?.counts ?? {}} flow={chosen?.flow ?? 0} onchange={(next) => (filter = next)}>
    <button class="button no-phone" aria-pressed={settings.beside && settings.roomForTwo} title={t('top.beside')} data-testid="events-with-stage" onclick={toggleStage}><Icon name="stage" size={1} />{t('view.stage')}</button>
  </FilterBar>
  <p class="line muted aligned nowrap gap-16 overflow-hidden pad-4-16" aria-live="polite">
    {#if reader.failed}<span class="text-red">{reader.failed === '?' ? t('app.failed') : reader.failed}</span>
    {:else if reader.held.older !== null}<span>{t('events.more')}</span>
    {:else if reader.page && reader.page.kept_from_ns > 0}<span>{t('events.forgotten', { time: clockText(reader.page.kept_from_ns) })}</span>
    {:else}<span>{t('events.whole')}</span>{/if}
    {#if filter.quiet && reader.page && reader.page.quiet_from_ns > 0}<span>{t('events.quietFrom', { time: clockText(reader.page.quiet_from_ns) })}</span>{/if}
    <span class="spacer"></span>
    <button class="link" data-testid="events-to-instant" onclick={toInstant}>{t('events.toInstant')}</button>
    {#if !reader.following || !store.live}<button class="link" data-testid="events-follow" onclick={toEnd}>{t('events.follow')}</button>
    {:else}<span class="check text-ok"><Icon name="tick" size={0.9} />{t('events.following')}</span>{/if}
  </p>
  <div class="rows min-h-0 line-top">
    {#if reader.held.rows.length === 0}
      <p class="empty muted">{t(reader.loading ? 'inspect.loading' : isNarrow(filter) ? 'events.nothingFits' : 'events.none')}</p>
    {:else}
      <VirtualList
        bind:this={list}
        rows={reader.held.rows}
        height={settings.phone ? 3 : 1.9}
        label={t('events.tab.list')}
        testid="event"
        {selected}
        bind:following={reader.following}
        atEnd={!reader.held.cut}
        live={store.live}
        onselect={choose}
        onolder={() => void reader.older()}
        onnewer={() => void reader.newer()}
      >
        {#snippet row(item)}
          <div class={['row grid items-center h-full nowrap gap-8 pad-0-16', { quiet: item.quiet }]} data-type={item.type}>
            <span class="mono time muted">{clockText(item.t_ns)}</span>
            <span class="glyph"><Glyph protocol={item.protocol} size={0.9} hollow={item.part === 'response'} /></span>
            <span class="clip ends">{shortName(item.source)}{item.target ? ` → ${shortName(item.target)}` : ''}</span>
            <span class="clip kind muted">{item.protocol ? t(`protocol.${item.protocol}`) : tryText(`event.type.${item.type}`, item.type)}</span>
            <span class={['clip mono title', { 'text-red': item.type === 'MessageDropped' || item.type === 'ProcessExited' || item.type === 'HostCrashed' }]}><Name text={eventTitle(item)} /></span>
            <span class="flow mono muted">{item.flow > 0 ? `#${item.flow}` : ''}</span>
          </div>
        {/snippet}
      </VirtualList>
    {/if}
  </div>
  <p class="muted hint no-phone nowrap line-top overflow-hidden pad-4-16">{t('events.keys')}</p>
</div>

<style>
  .reading {
    grid-template-rows: auto auto minmax(0, 1fr) auto;
  }

  .rows {
    container-type: inline-size;
  }

  .row {
    grid-template-columns: 8rem 1.1rem minmax(10rem, 19rem) minmax(5rem, 9.5rem) minmax(0, 1fr) auto;
  }

  /* Next to the stage there is only room for the text, not for the type. */
  @container (max-width: 56rem) {
    .row {
      grid-template-columns: 7.4rem 1.1rem minmax(8rem, 14rem) minmax(0, 1fr);
    }

    .row .kind,
    .row .flow {
      display: none;
    }
  }

  .quiet .title,
  .quiet .ends {
    color: var(--muted);
  }

  .hint {
    text-overflow: ellipsis;
  }

  :global([data-upright]) .row {
    grid-template: auto auto / 7.4rem 1.1rem minmax(0, 1fr);
    gap: 0 var(--space-8);
    align-content: center;
  }

  :global([data-upright]) .title {
    grid-column: 1 / -1;
  }

  :global([data-phone]) .reading {
    grid-template-rows: auto auto minmax(22rem, 1fr);
    overflow-y: auto;
  }

  :global([data-phone]) .line {
    flex-wrap: wrap;
    overflow: visible;
    row-gap: 0;
    white-space: normal;
  }
</style>
