<script lang="ts">
  import { type Component, untrack } from 'svelte';
  import { glide, remember } from '../figure/moving';
  import { route, type ViewName } from '../state/route.svelte';
  import { t } from '../text/index.svelte';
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
  const View = $derived(shown.component);
</script>

{#if failed}
  <p class="empty muted" role="alert">{t('app.failed')}</p>
{:else if shown.view === route.view || LOADS[shown.view] === LOADS[route.view]}
  <View />
{:else}
  <p class="empty muted">{t('app.loading')}</p>
{/if}
