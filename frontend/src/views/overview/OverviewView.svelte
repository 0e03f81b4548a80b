<!-- The map: the lecture's diagram with one box for each role, the workers with their Pods, and the Services. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { teaching } from '../../actions/teaching.svelte';
  import '../../pictures/figure/figure.css';
  import { Fit, provideFit } from '../../pictures/figure/fit.svelte';
  import { glide, remember } from '../../pictures/figure/moving';
  import { player } from '../../player/player.svelte';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import './map.css';
  import { ClusterMap, provideMap } from './map.svelte';
  import OverviewArrows from './OverviewArrows.svelte';
  import ControlPlane from './plane/ControlPlane.svelte';
  import ServiceRow from './services/ServiceRow.svelte';
  import type { Task } from './task';
  import Wires from './Wires.svelte';
  import AddWorker from './workers/AddWorker.svelte';
  import ZoneView from './workers/ZoneView.svelte';
  import Waiting from './workers/Waiting.svelte';
  import WorkerView from './workers/WorkerView.svelte';

  /** With a `task`, it has only the workers. */
  const { task, isChapter = false }: { task?: Task; isChapter?: boolean } = $props();
  const IDLE_MS = 1500;
  const map = provideMap(new ClusterMap());
  const fit = provideFit(new Fit());
  const { plan } = $derived(map);
  let root = $state<HTMLElement>();
  $effect.pre(() => void ([map.task, map.isChapter] = [task, isChapter]));
  $effect.pre(() => void (fit.em = plan.em));
  $effect(() => (player.on || task ? undefined : untrack(() => store.playMoments())));
  map.played.fadeWhenOld();

  /** The first screen is there: the animation's code can be loaded, before it is needed. */
  let isIdle = $state(false);
  $effect(() => {
    const timer = setTimeout(() => (isIdle = true), IDLE_MS);
    return () => clearTimeout(timer);
  });

  $effect(() => {
    if (!map.isLesson && !teaching.playing && !map.parts && (isIdle || store.story || route.choice))
      void import('./subject/parts').then((parts) => (map.parts = parts));
  });

  // Things come from their places in the previous picture, and a Pod moves to its node.
  const waiting = $derived(map.seatsOf('').pods.length);
  $effect.pre(() => {
    void waiting;
    untrack(() => root && remember(root));
  });
  $effect(() => {
    void waiting;
    if (root) untrack(() => glide(root!));
  });
</script>

{#if store.table('host').size === 0}
  <p class="empty muted">{t('app.loading')}</p>
{:else}
  <!-- What scrolls must be reachable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <section
    class={['figure h-full w-full', { scroll: plan.scrolls }]}
    style:font-size={map.width > 0 ? `${plan.em}px` : undefined}
    tabindex={plan.scrolls ? 0 : undefined}
    aria-label={t(task ? 'workspace.nodes' : 'view.overview')}
    data-testid="figure"
    data-fits={!plan.scrolls || map.width === 0}
    bind:offsetWidth={map.width}
    bind:offsetHeight={map.height}
  >
    {#if map.width > 0}
      <div
        class={['cluster-map relative', { lesson: map.isLesson, telling: map.focus?.isStory }]}
        style:height="{plan.height}em"
        data-testid="overview"
        data-level={plan.inside.level}
        bind:this={root}
      >
        {#each plan.zones as zone (zone.name)}<ZoneView {...zone} />{/each}
        {#if plan.newWorker}<AddWorker rect={plan.newWorker} />{/if}
        {#if !task}<ControlPlane />{/if}
        <Waiting />
        {#each map.hasWorkers ? plan.workers : [] as [name, rect] (name)}
          {const machine = $derived(map.machines.get(name))}
          {#if machine}<WorkerView {machine} {rect} />{/if}
        {/each}
        {#if plan.services.h > 0}<ServiceRow />{/if}
        {#if !task}<Wires /><OverviewArrows />{/if}
        {#if map.parts && !map.isLesson}
          {#if map.focus}<map.parts.Subject focus={map.focus} />{/if}
          <map.parts.Labels />
        {/if}
        {#if !task && (isIdle || store.table('moment').size > 0)}
          {#await import('./animation/Animation.svelte') then { default: Animation }}<Animation />{/await}
        {/if}
      </div>
    {/if}
  </section>
{/if}

<style>
  section.scroll {
    overflow-x: hidden;
  }
</style>
