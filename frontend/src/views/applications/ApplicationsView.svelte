<script lang="ts">
  /** What users deploy, and where its requests went. */
  import { untrack } from 'svelte';
  import AddShop from '../../actions/AddShop.svelte';
  import FigureView from '../../pictures/figure/FigureView.svelte';
  import { presentation } from '../../settings/presentation.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import { route } from '../../state/route.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import '../../text/later';
  import { player } from '../../player/player.svelte';
  import { colourOrder } from './colours';
  import { mostColumns } from './columnLayout';
  import ColumnsView from './ColumnsView.svelte';
  import { type Drawn, EVERY, OWN, pictureOf, type Tables } from './picture';

  /** Beside a task. `changedNs`: what has come and gone since then is marked. `hasRelated`: `decorate` adds columns. */
  const { task }: { task?: { changedNs: number; decorate: (graph: Drawn['graph']) => Drawn['graph']; choosesNamespace: boolean; hasRelated: boolean } } = $props();
  const RECENT_S = 60;
  /** Beside a task, requests from before the last change stay only until there are new ones. */
  const [TASK_RECENT_S, TASK_LEAST_S] = [25, 3];
  const CARD_REM = 13;
  /** Columns leave this much room for the tools, also while those are hidden, so that nothing moves. */
  const TOOLS_REM = 3.2;
  /** With more records than this, they are read only every `CALM_MS`. */
  const CROWD = 150;
  const CALM_MS = 400;

  const read = (from: Pick<typeof store, 'table'> = store): Tables => ({ records: from.table('app'), pods: [...from.table('pod').values()], traffic: [...from.table('traffic').values()], needs: [...from.table('needs').values()], services: from.table('availability'), autoscalers: [...from.table('autoscaler').values()], budgets: [...from.table('budget').values()] });
  let tables = $state.raw(read());
  let timer: ReturnType<typeof setTimeout> | undefined;
  let namespace = $state(OWN);
  let opened = $state('');
  let [width, height] = $state([0, 0]);

  $effect.pre(() => {
    const size = store.table('pod').size + store.table('traffic').size + store.table('app').size;
    if (size <= CROWD || store.prepared) tables = read();
    else timer ??= setTimeout(() => ([tables, timer] = [read(), undefined]), CALM_MS);
  });
  $effect(() => () => clearTimeout(timer));
  $effect(() => {
    const { choice } = route;
    if (choice?.kind === 'pod' || choice?.kind === 'object') untrack(() => shows !== 'opened' && (opened = `${choice.kind}:${choice.id}`));
  });

  const marks = $derived(player.focus?.marks.join(' ') ?? '');
  const sinceNs = $derived(player.focus?.since_ns ?? (task ? Math.max(Math.min(task.changedNs, (store.second - TASK_LEAST_S) * 1e9), (store.second - TASK_RECENT_S) * 1e9) : Math.max(exercise.record?.begun_ns ?? -Infinity, (Math.floor(store.second / 5) * 5 - RECENT_S) * 1e9)));
  const cardsInRow = $derived(Math.max(1, Math.floor((width / settings.rem - 4) / CARD_REM)));
  const isLow = $derived((!!task || exercise.record?.state === 'copy') && !settings.upright);
  const room = $derived({ w: width / settings.rem, h: height / settings.rem - TOOLS_REM });
  const colours = $derived(colourOrder(store.run?.id.split('/')[0] ?? '', tables));
  const asked = $derived({ isLow, colours, mostColumns: task || player.focus ? 0 : mostColumns(room), marks: marks ? marks.split(' ') : [], sinceNs, isStep: !!player.focus, namespace, opened, cardsInRow, changedNs: task?.changedNs, spreadNs: task ? (store.second - TASK_RECENT_S) * 1e9 : sinceNs, isNarrow: !!task && (task.hasRelated || [...tables.records.values()].some(({ role }) => role === 'claim')) });
  const inStep = $derived(player.focus ? store.stepTables.map(read) : []);
  const drawn = $derived(inStep.map((each) => pictureOf(each, asked)));
  const wanted = $derived({ ...asked, rollsOut: drawn.some(({ rollsOut }) => rollsOut) });
  // Records change all the time, but seldom in what is drawn here.
  const decorated = (each: Drawn) => (task ? { ...each, graph: task.decorate(each.graph) } : each);
  const text = $derived(JSON.stringify(decorated(pictureOf(tables, wanted))));
  const { graph, shows, map, columns, namespaces } = $derived(JSON.parse(text) as Drawn);
  const figureOf = (body: Drawn['graph']) => ({ across: false, panels: [{ title: '', body }] });
  const figure = $derived(figureOf(graph));
  const versions = $derived(drawn.map((each, at) => figureOf((wanted.rollsOut && !each.rollsOut ? pictureOf(inStep[at]!, wanted) : each).graph)));

  function showAll(): void {
    opened = '';
    route.choose(null);
  }
</script>

<div class={['applications column relative h-full', { cards: shows === 'cards' }]} data-testid="applications" data-shows={shows} bind:clientWidth={width} bind:clientHeight={height}>
  {#if !player.focus && presentation.hasControls && (task?.choosesNamespace !== false || shows === 'opened')}
    <div class="flex wrapping items-center gap-8 {task ? 'pad-4-8' : 'pad-8-16'}">
      {#if shows === 'opened'}
        <button class="button" data-testid="applications-all" onclick={showAll}>← {t('apps.back')}</button>
      {:else}
        <select class="button max-w-full" aria-label={t('apps.namespace')} data-testid="applications-namespace" bind:value={namespace} onchange={showAll}>
          <option value={OWN}>{t('apps.own')}</option>
          <option value={EVERY}>{t('apps.every')}</option>
          {#each new Set([...namespaces, namespace].filter((name) => name !== OWN && name !== EVERY)) as name (name)}<option value={name}>{name}</option>{/each}
        </select>
        {#if shows === 'cards' || shows === 'map'}<p class="muted">{map ? t('apps.mapHint') : ''} {t('apps.hint')}</p>{:else if columns}<p class="muted">{t('workload.hint')}</p>{/if}
      {/if}
    </div>
  {/if}
  <div class="picture min-h-0">
    {#if width === 0}
      <!-- What is drawn depends on the room. -->
    {:else if shows === 'nothing'}
      <div class="h-full column middle items-center gap-12 pad-16 text-center">
        <p class="muted" role="status">{player.focus ? '' : t(task ? 'workspace.empty' : 'apps.empty')}</p>
        {#if !player.on && !exercise.record}<AddShop />{/if}
      </div>
    {:else if map && columns}
      <div class="columns absolute" style:top="{TOOLS_REM}rem"><ColumnsView {columns} {map} {room} /></div>
    {:else if map}
      {#await import('./MapView.svelte') then { default: MapView }}<MapView {map} />{/await}
    {:else}
      <FigureView {figure} {versions} {isLow} label={t('view.applications')} most={shows === 'cards' ? 1 : player.focus ? undefined : 1.4} />
    {/if}
  </div>
</div>

<style>
  .applications {
    --label-width: 20em;
    --line-width: 18em;
  }

  .picture {
    flex: 1 1 0;
  }

  .columns {
    inset: 0;
  }

  select {
    min-height: 2.5rem;
  }

  .applications:not(.cards) :global(.fig-border > .items) {
    justify-content: center;
  }

  .cards :global(.fig-box) {
    justify-content: start;
    gap: 0.1em;
    padding: 0.3em 0.4em;
  }

  .cards :global(.fig-box .fig-title) {
    font-size: 1em;
  }
</style>
