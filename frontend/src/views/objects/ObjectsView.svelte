<script lang="ts">
  import { api } from '../../state/api';
  import { Polled } from '../../state/polled.svelte';
  import { choiceOf, route } from '../../state/route.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { clockText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import '../../text/later';
  import type { ObjectRow } from '../../wire';
  import Detail from './Detail.svelte';
  import ObjectTable from './ObjectTable.svelte';
  import { countKinds, inUsualOrder, namespacesOf } from './rows';
  import { matching } from './search';

  let resource = $state('');
  let namespace = $state('');
  let search = $state('');
  let onlyUnhealthy = $state(false);
  let selected = $state<string | null>(null);

  // Leases and Events change without a record.
  const followsClock = $derived(resource === 'leases' || resource === 'events');
  const polled = new Polled(
    // The clock reads 0 until the first frame of a run is shown.
    async () => (store.run ? api.objects(store.live && store.ns === 0 ? null : Math.round(store.ns)) : null),
    () => [store.table('object'), store.table('pod'), store.table('node'), followsClock && store.second],
  );
  const list = $derived(polled.value);
  const rows = $derived(inUsualOrder(list?.rows ?? []));

  $effect(() => {
    const { choice } = route;
    if (choice?.kind === 'object') selected = choice.id;
    else if (choice?.kind === 'pod') selected = rows.find((row) => row.uid === choice.id)?.id ?? selected;
    else if (choice?.kind === 'host' && store.table('node').has(`node/${choice.id}`))
      selected = `object/nodes//${choice.id}`;
    else if (choice === null) selected = null;
  });

  const inNamespace = $derived(rows.filter((row) => namespace === '' || row.namespace === namespace));
  const searched = $derived(matching(inNamespace, search).filter((row) => !onlyUnhealthy || row.health !== 'ok'));
  const kinds = $derived(countKinds(searched, list?.kinds ?? [], rows));
  const namespaces = $derived(namespacesOf(rows));
  const fitting = $derived(resource === '' ? searched : searched.filter((row) => row.resource === resource));
  const kind = $derived(list?.kinds.find((item) => item.resource === resource));

  /** A full list that still has an Event has all other objects. */
  const mayLackRows = $derived(resource === '' || resource === 'events' || rows.at(-1)?.resource !== 'events');

  function select(row: ObjectRow): void {
    route.choose(choiceOf(row));
    selected = row.id;
  }

  let width = $state(1600);
  /** If there is no room for the column of kinds, they are in a row above, or hidden while an object is open. */
  const narrow = $derived(width / settings.rem < (selected === null ? 56 : 72));
</script>

<section
  class={['view grid h-full', { open: selected !== null, narrow }]}
  bind:clientWidth={width}
  data-testid="objects-view"
>
  <nav class="kinds scroll line-right" aria-label={t('objects.kind')}>
    <button class="list-row between" aria-pressed={resource === ''} onclick={() => (resource = '')}>
      <span>{t('objects.all')}</span><span class="mono muted">{searched.length}</span>
    </button>
    {#each kinds as { kind: item, count } (item.resource)}
      <button
        class={['list-row between', { none: count === 0 }]}
        aria-pressed={resource === item.resource}
        data-testid="kind-{item.resource}"
        onclick={() => (resource = item.resource)}
      >
        <span class="clip">{item.kind}</span><span class="mono muted">{count}</span>
      </button>
    {/each}
  </nav>

  <div class="list column min-w-0 min-h-0">
    <div class="toolbar" role="search">
      <label class="search">
        <span class="sr">{t('objects.search')}</span><input
          class="w-full"
          type="search"
          bind:value={search}
          placeholder={t('objects.search')}
          maxlength="200"
          data-testid="objects-search"
        />
      </label>
      <label>
        <span class="sr">{t('objects.namespace')}</span>
        <select class="w-full" bind:value={namespace} data-testid="objects-namespace">
          <option value="">{t('objects.anyNamespace')}</option>
          {#each namespaces as item (item)}<option value={item}>{item}</option>{/each}
        </select>
      </label>
      <label class="check">
        <input type="checkbox" bind:checked={onlyUnhealthy} data-testid="objects-unhealthy" />{t(
          'objects.onlyUnhealthy',
        )}
      </label>
    </div>
    <ObjectTable
      rows={fitting}
      {kind}
      filter={[resource, namespace, search, onlyUnhealthy].join()}
      isBrief={selected !== null || (settings.phone && !kind)}
      hasNamespaces={namespace === '' && !settings.upright}
      {selected}
      onselect={select}
    >
      {#if fitting.length === 0}<p class="muted pad-8-16">
          {polled.failed || t(list ? 'objects.none' : 'inspect.loading')}
        </p>{/if}
    </ObjectTable>
    {#if list?.more && mayLackRows}<p class="muted line-top pad-4-16">
        {t('objects.leftOut', { count: list.more })}
      </p>{/if}
    {#if list && !store.live}
      <p class="text-brass line-top pad-8-16">
        {store.ns < list.whole_from_ns
          ? t('objects.wholeFrom', { time: clockText(list.whole_from_ns) })
          : t('objects.asOf', { time: clockText(store.ns) })}
      </p>
    {/if}
  </div>

  {#if selected !== null}
    <Detail
      id={selected}
      row={rows.find(({ id }) => id === selected)}
      isListed={list !== null}
      onclose={() => route.choose(null)}
    />
  {/if}
</section>

<style>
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
    row-gap: var(--space-4);
    padding-block: var(--space-4);
  }

  :global([data-upright]) .search {
    flex-basis: 100%;
  }
</style>
