<script lang="ts">
  import { type Component, untrack } from 'svelte';
  import { access } from '../access/access.svelte';
  import { glide, remember } from '../figure/moving';
  import { OF_A_SERVER } from '../shell/entries';
  import { route, type ViewName } from '../state/route.svelte';
  import { saved } from '../state/server';
  import { t } from '../text/index.svelte';
  import { needOf } from './exercises/exercise.svelte';
  import OverviewView from './overview/OverviewView.svelte';
  import { FIRST, LOADS } from './registry';

  let shown = $state.raw<{ view: ViewName; component: Component }>({ view: FIRST, component: OverviewView });
  let failed = $state(false);

  $effect(() => {
    const { view } = route;
    failed = false;
    LOADS[view]().then(
      (module) => {
        if (route.view === view) shown = { view, component: module.default };
      },
      () => (failed = route.view === view),
    );
  });
  // Things move from one picture to the next. Figures start that themselves; the machines have their places a frame later.
  const main = () => document.querySelector('main')!;
  $effect.pre(() => {
    void route.view;
    untrack(() => main() && remember(main()));
  });
  $effect(() => {
    if (shown.view === 'stage') requestAnimationFrame(() => requestAnimationFrame(() => glide(main())));
  });
  /** What an exercise has not allowed, although this view needs it. */
  const need = $derived([needOf(route.view)].find((each) => each && access.isOwnHere && !access.may(each)));
  const View = $derived(shown.component);
</script>

{#if saved && OF_A_SERVER.includes(route.view)}
  {#await import('../saved/playing/SavedView.svelte') then { default: SavedView }}<SavedView />{/await}
{:else if failed}
  <p class="empty muted" role="alert">{t('app.failed')}</p>
{:else if need}
  {#await import('./exercises/ClosedView.svelte') then { default: ClosedView }}<ClosedView {need} />{/await}
{:else if shown.view === route.view || LOADS[shown.view] === LOADS[route.view]}
  <View />
{:else}
  <p class="empty muted">{t('app.loading')}</p>
{/if}
