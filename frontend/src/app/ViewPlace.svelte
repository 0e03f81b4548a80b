<script lang="ts">
  import { untrack } from 'svelte';
  import { access } from '../state/access.svelte';
  import { glide, remember } from '../pictures/figure/moving';
  import { OF_A_SERVER } from './entries';
  import { route } from '../state/route.svelte';
  import { backend } from '../backends/current';
  import { store } from '../state/store.svelte';
  import { t } from '../text/index.svelte';
  import { needsOf } from '../state/exercise.svelte';
  import { leaveForExam } from './leaving';
  import { loadedViews, loadView } from './registry';

  let failed = $state(false);
  const View = $derived(loadedViews.get(route.view));

  $effect(() => {
    const { view } = route;
    failed = false;
    untrack(() => loadView(view)).catch(() => (failed = route.view === view));
  });
  $effect(() => void (store.inExam && untrack(leaveForExam)));
  // Things move from one picture to the next. Figures start that themselves; the machines have their places a frame later.
  const main = () => document.querySelector('main')!;
  $effect.pre(() => {
    void route.view;
    untrack(() => main() && remember(main()));
  });
  $effect(() => {
    if (View && route.view === 'stage') requestAnimationFrame(() => requestAnimationFrame(() => glide(main())));
  });
  /** What an exercise has not allowed, although this view needs it. */
  const need = $derived(needsOf(route.view).find((each) => access.isOwnHere && !access.may(each)));
  const isOfExam = $derived(
    route.view === 'exercises' ||
      route.view === 'exercise' ||
      (route.view === 'terminal' && !!store.branch?.is_private),
  );
</script>

{#if !backend.isLive && OF_A_SERVER.includes(route.view)}
  {#await import('../teaching/saved/playing/SavedView.svelte') then { default: SavedView }}<SavedView />{/await}
{:else if failed}
  <p class="empty muted" role="alert">{t('app.failed')}</p>
{:else if store.inExam ? !isOfExam : need}
  {#await import('../views/exercises/ClosedView.svelte') then { default: ClosedView }}<ClosedView {need} />{/await}
{:else if View && !(store.prepared && route.view === 'terminal')}
  <View />
{:else}
  <p class="empty muted">{t('app.loading')}</p>
{/if}
