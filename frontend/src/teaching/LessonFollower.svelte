<script lang="ts">
  /** Keeps this page with the lesson, as long as there is one. */
  import { onMount, untrack } from 'svelte';
  import { access } from '../access/access.svelte';
  import { presentation } from '../shell/presentation.svelte';
  import { route } from '../state/route.svelte';
  import { store } from '../state/store.svelte';
  import { drawer } from '../views/terminal/drawer.svelte';
  import { lessonKey } from './keys';
  import Pen from './Pen.svelte';
  import { projector } from './projector.svelte';
  import { teaching } from './teaching.svelte';

  const branch = $derived(store.lesson?.branch ?? '');
  const step = $derived(store.lesson?.step);
  const comesAlong = $derived(teaching.leads || access.follows);
  let shown = '';

  $effect(() => {
    void step;
    if (!branch || !comesAlong) return;
    untrack(() => {
      if (branch !== shown && !store.lesson?.away) drawer.open = false; // a terminal would interrupt the new step
      if (route.view === 'exercise') route.go(route.cluster);
      if (projector.shown) projector.tell('');
      store.goTo((shown = branch));
      if (!store.live) store.backToLive();
    });
  });
  $effect(() => {
    const leads = teaching.leads;
    untrack(() => presentation.set(leads));
  });
  onMount(() => () => {
    presentation.set(false);
    teaching.tool = null;
    if (shown && comesAlong) store.goTo('main');
    if (comesAlong) route.set({ view: teaching.leads ? 'scenes' : 'overview', choice: null });
  });
</script>

<svelte:window onkeydowncapture={lessonKey} />

{#if teaching.tool}{#key `${branch} ${step}`}<Pen />{/key}{/if}
