<script lang="ts">
  import { onDestroy } from 'svelte';
  import Name from '../../parts/Name.svelte';
  import { openMenu } from '../../state/menu.svelte';
  import { currentBranch } from '../../state/currentBranch.svelte';
  import { choiceOf, route } from '../../state/route.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { clockText, secondsText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import '../../text/later';
  import type { ObjectRow } from '../../wire';
  import { ObjectBrowser } from './browser.svelte';
  import Detail from './Detail.svelte';
  import { countKinds, find, namespacesOf } from './rows';

  const MOST = 300;
  const browser = new ObjectBrowser();
  let resource = $state('');
  let namespace = $state('');
  let search = $state('');
  let selected = $state<string | null>(null);

  // Another instant or run may have other objects, so they are fetched again.
  $effect(() => {
    void [store.table('object'), store.table('pod'), store.table('node'), store.run?.id, currentBranch.id];
    if (resource === 'leases') void store.second;
    return browser.follow();
  });
  onDestroy(() => browser.stop());

  $effect(() => {
    const { choice } = route;
    if (choice?.kind === 'object') selected = choice.id;
    else if (choice?.kind === 'pod') selected = browser.list && (browser.seen.get(choice.id) ?? selected);
    else if (choice?.kind === 'host' && store.table('node').has(`node/${choice.id}`)) selected = `object/nodes//${choice.id}`;
    else if (choice === null) selected = null;
  });

  const rows = $derived(browser.list?.rows ?? []);
  const searched = $derived(find(rows, { resource: '', namespace, search }));
  const kinds = $derived(countKinds(searched, browser.list?.kinds ?? []));
  const namespaces = $derived(namespacesOf(rows));
  const fitting = $derived(resource === '' ? searched : searched.filter((row) => row.resource === resource));
  const shown = $derived(fitting.slice(0, MOST));
  const kind = $derived(browser.list?.kinds.find((item) => item.resource === resource));
  const now = $derived(store.second * 1e9);

  function select(row: ObjectRow): void {
    route.choose(choiceOf(row));
    selected = row.id;
  }

  /** The up and down keys move between rows. */
  function keys(event: KeyboardEvent): void {
    const by = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0;
    if (by === 0) return;
    const buttons = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('tbody button')];
    buttons[buttons.indexOf(document.activeElement as HTMLElement) + by]?.focus();
    event.preventDefault();
    event.stopPropagation();
  }

  let width = $state(1600);
  /** If there is no room for the column of kinds, they are in a row above, or hidden while an object is open. */
  const narrow = $derived(width / settings.rem < (selected === null ? 56 : 72));
  /** Only names and summaries. */
  const brief = $derived(selected !== null || settings.phone);
</script>

<section class="view grid h-full" class:open={selected !== null} class:narrow bind:clientWidth={width} data-testid="objects-view">
  <nav class="kinds scroll line-right" aria-label={t('objects.kind')}>
    <button class="list-row between" aria-pressed={resource === ''} onclick={() => (resource = '')}><span>{t('objects.all')}</span><span class="mono muted">{searched.length}</span></button>
    {#each kinds as { kind: item, count } (item.resource)}
      <button class="list-row between" aria-pressed={resource === item.resource} class:none={count === 0} data-testid="kind-{item.resource}" onclick={() => (resource = item.resource)}>
        <span class="clip">{item.kind}</span><span class="mono muted">{count}</span>
      </button>
    {/each}
  </nav>

  <div class="list column min-w-0 min-h-0">
    <div class="toolbar" role="search">
      <label class="search"><span class="sr">{t('objects.search')}</span><input class="w-full" type="search" bind:value={search} placeholder={t('objects.search')} maxlength="200" data-testid="objects-search" /></label>
      <label><span class="sr">{t('objects.namespace')}</span>
        <select class="w-full" bind:value={namespace} data-testid="objects-namespace">
          <option value="">{t('objects.anyNamespace')}</option>
          {#each namespaces as item (item)}<option value={item}>{item}</option>{/each}
        </select>
      </label>
    </div>
    <!-- The keys move between buttons; the table itself cannot be focused. -->
    <!-- svelte-ignore a11y_no_static_element_interactions -->
    <div class="rows scroll grow min-h-0" onkeydown={keys}>
      <table class="table" class:fixed={brief}>
        <thead class="on-ground">
          <tr>
            {#if brief}
              <th>{t('objects.name')}</th><th>{t('objects.summary')}</th>
            {:else}
              {#if resource === ''}<th>{t('objects.kind')}</th>{/if}
              {#if !kind || kind.namespaced}<th>{t('objects.namespace')}</th>{/if}
              <th>{t('objects.name')}</th>
              {#if kind}{#each kind.columns as column (column)}<th class="mono">{column}</th>{/each}{:else}<th>{t('objects.summary')}</th>{/if}
              <th>{t('objects.age')}</th><th>{t('objects.version')}</th>
            {/if}
          </tr>
        </thead>
        <tbody>
          {#each shown as row (row.id)}
            <tr class:on={row.id === selected} class:deleting={row.deleting} oncontextmenu={(event) => openMenu(event, choiceOf(row))}>
              {#if brief}
                <td>
                  <button class="name touch grid w-full text-start tight one-column" data-testid="object-{row.resource}-{row.name}" aria-pressed={row.id === selected} onclick={() => select(row)}>
                    {#if resource === ''}<span class="muted">{row.kind}</span>{/if}<span class="mono clip" title={row.name}><Name text={row.name} /></span>
                  </button>
                </td>
                <td class="muted">{#each (row.deleting ? t('objects.deleting') : row.summary).split(' · ') as part, i (i)}{i > 0 ? ' · ' : ''}<span class="part">{part}</span>{/each}</td>
              {:else}
                {#if resource === ''}<td class="muted whole nowrap">{row.kind}</td>{/if}
                {#if !kind || kind.namespaced}<td class="mono muted whole tight nowrap">{row.namespace}</td>{/if}
                <td class="called"><button class="link mono" data-testid="object-{row.resource}-{row.name}" onclick={() => select(row)}>{row.name}</button></td>
                {#if kind}{#each row.cells as cell, i (i)}<td class="mono tight">{cell}</td>{/each}{:else}<td>{row.deleting ? t('objects.deleting') : row.summary}</td>{/if}
                <td class="mono muted number tight nowrap">{secondsText(now - row.created_ns)}</td>
                <td class="mono muted number tight nowrap">{row.revision}</td>
              {/if}
            </tr>
          {:else}
            <tr><td colspan="12" class="muted">{browser.failed && browser.failed !== '?' ? browser.failed : t(browser.list ? 'objects.none' : 'inspect.loading')}</td></tr>
          {/each}
        </tbody>
      </table>
      {#if fitting.length > MOST}<p class="muted note pad-8-16">{t('objects.moreRows', { count: fitting.length - MOST })}</p>{/if}
    </div>
    {#if browser.list && !store.live}
      <p class="text-brass line-top pad-8-16">{store.ns < browser.list.whole_from_ns ? t('objects.wholeFrom', { time: clockText(browser.list.whole_from_ns) }) : t('objects.asOf', { time: clockText(store.ns) })}</p>
    {/if}
  </div>

  {#if selected !== null}
    <Detail id={selected} row={browser.find(selected)} {rows} onselect={select} onclose={() => route.choose(null)} />
  {/if}
</section>

<style>
  /* A node's name such as cp-1 is not broken at its hyphen. */
  .part {
    display: inline-block;
    max-width: 100%;
  }

  .view {
    grid-template-columns: 15.2rem minmax(0, 1fr);
    grid-template-rows: minmax(0, 1fr);
  }

  .open {
    grid-template-columns: 15.2rem minmax(14rem, 3fr) minmax(0, 7fr);
  }

  .kinds {
    padding: var(--space-12) var(--space-8);
  }

  .kinds button[aria-pressed='true'] {
    font-weight: 600;
  }

  .kinds .none {
    color: var(--muted);
  }

  .narrow {
    grid-template-columns: minmax(0, 1fr);
    grid-template-rows: auto minmax(0, 1fr);
  }

  .narrow .kinds {
    display: flex;
    border-right: 0;
    border-bottom: var(--stroke) solid var(--line);
  }

  .narrow .kinds button {
    flex: none;
    width: auto;
  }

  .narrow.open {
    grid-template-columns: minmax(10rem, 3fr) minmax(0, 7fr);
    grid-template-rows: minmax(0, 1fr);
  }

  .narrow.open .kinds {
    display: none;
  }

  .toolbar {
    padding: var(--space-12) var(--space-16);
  }

  .search {
    flex: 1 1 12rem;
    max-width: 30rem;
  }

  .rows {
    padding: 0 var(--space-16) var(--space-16);
  }

  .fixed {
    table-layout: fixed;
  }

  thead {
    position: sticky;
    top: 0;
    z-index: 1;
  }

  th {
    color: var(--muted);
    font-weight: 600;
    white-space: nowrap;
  }

  .on td {
    background: var(--card-high);
    box-shadow: inset 0 0 0 100vmax var(--card-high);
  }

  .on td:first-child {
    box-shadow: var(--shadow-side) var(--brass);
  }

  .on td:first-child .name {
    padding-left: var(--space-8);
  }

  .deleting td {
    text-decoration: line-through;
    text-decoration-color: var(--muted);
  }

  /* Shows whole names if there is room. */
  .called {
    min-width: min(21rem, 26vw);
  }

  .name:hover .mono {
    color: var(--blue);
  }

  :global([data-phone]) .view.open {
    grid-template-columns: minmax(0, 1fr);
  }

  :global([data-phone]) .open .list {
    display: none;
  }

  :global([data-phone]) .kinds {
    padding-block: var(--space-2);
  }

  :global([data-phone]) .toolbar {
    flex-wrap: nowrap;
    padding-block: var(--space-4);
  }
</style>
