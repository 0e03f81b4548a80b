<!-- Keeps this page with its lesson or scene, as long as there is one. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { access } from '../state/access.svelte';
  import { player } from '../player/player.svelte';
  import { attempt } from '../actions/actions';
  import { presentation } from '../settings/presentation.svelte';
  import { readingMs } from '../model/reading';
  import { divertPrepared } from '../state/api';
  import { currentBranch, PREPARED } from '../state/currentBranch.svelte';
  import { route } from '../state/route.svelte';
  import { store } from '../state/store.svelte';
  import { localize } from '../text/index.svelte';
  import { drawer } from '../state/drawer.svelte';
  import { followHistory } from './browserHistory';
  import './CaptionStrip.svelte';
  import { serveDesk } from './deskLink.svelte';
  import { lessonKey } from './keys';
  import { lessonSource } from './lessonSource.svelte';
  import Pen from './Pen.svelte';
  import { askPrepared } from './preparedRequests';
  import { teaching } from '../actions/teaching.svelte';

  const COPY_AFTER_MS = 1000;
  const LOOK_MS = 2000;
  const { playback } = $derived(lessonSource);
  // A student who opens an exercise has left the lesson, even while its cluster is still starting.
  const comesAlong = $derived(teaching.leads || access.follows || (lessonSource.isHere && route.view !== 'exercise'));
  const fillsScreen = $derived(teaching.leads && !teaching.playsOn);
  const waits = $derived(lessonSource.step?.waits === true && lessonSource.step.state === 'playing' && !lessonSource.step.isChanged);
  const wantsTerminal = $derived(!!playback && access.actsHere && (drawer.open || route.view === 'terminal'));

  serveDesk();
  $effect.pre(() => {
    const [{ playing }, along] = [teaching, comesAlong];
    untrack(() => void lessonSource.follow(playing, along));
  });
  $effect(() => void (access.follows && untrack(() => teaching.own && teaching.send('end'))));
  $effect(() => {
    const on = fillsScreen;
    untrack(() => presentation.set(on));
  });
  $effect(() => void (playback?.isAtEnd && teaching.own?.playing.waits === false && untrack(() => playback === lessonSource.playback && !lessonSource.isFetching && teaching.own?.send({ action: 'played' }))));
  $effect(() => void (wantsTerminal && untrack(() => attempt(lessonSource.goLive()).then((branch) => branch || ([drawer.open, drawer.waiting] = [false, []])))));
  // The live copy follows in the background. For a class, the server does that.
  $effect(() => {
    if (!playback || !teaching.own || teaching.collecting) return;
    const timer = setTimeout(() => teaching.playing?.is_preparing || lessonSource.copy().catch(() => undefined), COPY_AFTER_MS); // told when it is needed
    return () => clearTimeout(timer);
  });
  $effect(() => {
    if (!teaching.playsOn || !teaching.leads || !waits || !playback || !player.focus) return;
    const timer = setTimeout(() => lessonSource.next(), Math.max(LOOK_MS, readingMs(localize(playback.step.say)) + LOOK_MS - playback.step.duration_ms));
    return () => clearTimeout(timer);
  });
  onMount(followHistory);
  onMount(() => {
    const home = currentBranch.home;
    const stop = player.add(lessonSource);
    divertPrepared(askPrepared);
    return () => {
      const wasHere = currentBranch.id === PREPARED || lessonSource.isHere;
      const led = presentation.on || teaching.playsOn;
      stop();
      void lessonSource.follow(null, false);
      presentation.set(false);
      [teaching.tool, teaching.playsOn] = [null, false];
      if (!wasHere) return;
      store.goTo(access.follows ? 'main' : home);
      if (route.view !== 'exercise') route.set({ view: led || access.may('present') ? 'scenes' : 'overview', choice: null });
    };
  });
</script>

<svelte:window onkeydowncapture={lessonKey} />

{#if teaching.tool}{#key player.step?.id}<Pen />{/key}{/if}
