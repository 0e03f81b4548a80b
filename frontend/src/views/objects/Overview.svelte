<script lang="ts">
  import Actions from '../../inspector/Actions.svelte';
  import Related from '../../inspector/Related.svelte';
  import Rollout from '../../inspector/Rollout.svelte';
  import { shownObject } from '../../inspector/shownObject.svelte';
  import { hasStory } from '../../inspector/WhyPart.svelte';
  import PodStandIns from '../../inspector/PodStandIns.svelte';
  import Facts from '../../parts/Facts.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { fullName } from '../../parts/names';
  import { choiceOf, route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { clockText, durationText } from '../../text/format';
  import { localize, t } from '../../text/index.svelte';
  import type { ObjectRow, StatusRow } from '../../wire';

  const { row }: { row: ObjectRow } = $props();
  const { resource, namespace, name } = $derived(row);
  const shown = shownObject(() => row);
  const view = $derived(shown.value);
  const labels = $derived(Object.entries(row.labels));
  const pod = $derived(store.table('pod').get(`pod/${row.uid}`));
  const why = $derived(hasStory(row.id.split('/')[1] ?? '', row.deleting) ? { address: `object:${row.id}`, state: row.revision } : undefined);
  const ICONS = { good: 'tick', bad: 'cross', moving: 'arc', unknown: 'question' } as const;
  const now = $derived(store.live ? store.second * 1e9 : store.ns);

  function wanted(item: StatusRow): string {
    switch (item.key) {
      case 'node': return item.wanted || t('objectStatus.anyNode');
      case 'pods':
      case 'cpu':
      case 'memory': return t('objectStatus.atMost', { value: item.wanted });
      case 'lease': return t('objectStatus.within', { value: item.wanted });
      case 'deletion': return t('objectStatus.gone');
      default: return item.wanted;
    }
  }

  function actual(item: StatusRow): string {
    switch (item.key) {
      case 'node': return item.actual || t('objectStatus.none');
      case 'container': return item.actual || t('objectStatus.notStarted');
      case 'lease': return t('objectStatus.ago', { value: item.actual });
      case 'deletion': return item.actual ? t('objectStatus.waitsFor', { value: item.actual }) : t('objectStatus.onItsWay');
      default: return item.actual;
    }
  }
  const share = (item: StatusRow) => (item.wanted_count && item.actual_count !== null ? Math.min(1, item.actual_count / item.wanted_count) : 0);
</script>

<div class="overview scroll grid content-start h-full gap-24 one-column page">
  <div class="column gap-8">
    <Actions choice={choiceOf(row)} {why}><Rollout {resource} {namespace} {name} /></Actions>
  </div>
  <Related {resource} {namespace} {name} />
  {#if pod}<PodStandIns {pod} />{/if}
  {#if view}
    <section class="standing" data-testid="object-standing">
      <h3 class="muted weight-600 text-16 below-8">{t('objectStatus.title')}</h3>
      {#if view.standing.length === 0}<p class="muted">{t('objectStatus.nothing')}</p>
      {:else}
        <table class="table">
          <thead><tr><th>{t('objectStatus.what')}</th><th>{t('objectStatus.wanted')}</th><th>{t('objectStatus.actual')}</th><th><span class="sr">{t('objectStatus.state')}</span></th></tr></thead>
          <tbody>
            {#each view.standing as item, i (i)}
              <tr class={item.state}>
                <th scope="row"><span>{t(`objectStatus.key.${item.key}`)}</span>{#if item.name}<span class="mono name block tight">{item.name}</span>{/if}</th>
                <td class={['mono', { nowrap: item.wanted_count !== null }]}>{wanted(item)}</td>
                <td class="mono">
                  {actual(item)}
                  {#if item.wanted_count}<span class="track block overflow-hidden rounded-small above-4" aria-hidden="true"><span class="block h-full" style:width="{share(item) * 100}%"></span></span>{/if}
                  {#if item.why}<span class="why muted block">{item.why}</span>{/if}
                </td>
                <td class="state nowrap"><span class="is inline-aligned gap-6"><Icon name={ICONS[item.state]} size={1} />{t(`objectStatus.is.${item.state}`)}</span></td>
              </tr>
            {/each}
          </tbody>
        </table>
      {/if}
    </section>

    <section data-testid="object-observed">
      <h3 class="muted weight-600 text-16 below-8">{t('objectStatus.observed')}</h3>
      {#each view.observed as seen (seen.by)}
        <div class="card seen">
          <p class="toolbar"><b class="mono">{seen.by}</b>
            <button class="link" onclick={() => route.choose({ kind: 'component', id: seen.source })}>{fullName(seen.source)}</button>
            {#if seen.looked_ns !== null}<span class="muted">{t('objectStatus.looked', { time: durationText(Math.max(0, now - seen.looked_ns)) })}</span>{/if}
          </p>
          {#if seen.t_ns !== null}
            <Facts>
              <dt>{t('objectStatus.saw')}</dt><dd>{localize(seen.saw)}</dd>
              {#if seen.difference}<dt>{t('objectStatus.difference')}</dt><dd>{localize(seen.difference)}</dd>{/if}
              {#if seen.actions.length > 0}<dt>{t('objectStatus.did')}</dt><dd>{seen.actions.map(localize).join(', ')}</dd>{/if}
              <dt>{t('inspect.when')}</dt><dd><button class="link mono" onclick={() => { store.scrubTo(seen.t_ns!); route.choose({ kind: 'event', id: seen.event }); }}>{clockText(seen.t_ns)}</button></dd>
            </Facts>
          {:else}<p class="muted">{t('objectStatus.content')}</p>{/if}
        </div>
      {:else}<p class="muted">{t('objectStatus.nobody')}</p>{/each}
    </section>
  {:else}<p class="muted">{shown.failed || t('inspect.loading')}</p>{/if}

  {#if labels.length > 0}
    <section>
      <h3 class="muted weight-600 text-16 below-8">{t('objects.labels')}</h3>
      <p class="toolbar">{#each labels as [key, value] (key)}<span class="tag mono">{key}={value}</span>{/each}</p>
    </section>
  {/if}
</div>

<style>
  th[scope='row'] {
    width: 30%;
  }

  td.state {
    overflow-wrap: normal;
  }

  .good .state {
    color: var(--ok);
  }

  .bad .state {
    color: var(--red-ink);
  }

  .moving .state {
    color: var(--amber);
  }

  .unknown .state {
    color: var(--muted);
  }

  .track {
    height: 0.45rem;
    max-width: 18rem;
    background: var(--line);
  }

  .track span {
    background: var(--ok);
  }

  .moving .track span {
    background: var(--amber);
  }

  .bad .track span {
    background: var(--red);
  }

  .why {
    font-family: var(--font);
  }

  .seen + .seen {
    margin-top: var(--space-8);
  }

  :global([data-upright]) tr {
    display: flex;
    flex-wrap: wrap;
    border-bottom: var(--stroke) solid var(--line);
  }

  :global([data-upright]) tr > * {
    flex: 1 1 25%;
    border: 0;
  }

  :global([data-upright]) tr > :first-child {
    flex-basis: 100%;
    padding-bottom: 0;
  }
</style>
