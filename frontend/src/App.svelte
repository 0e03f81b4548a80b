<script lang="ts">
  import { onMount } from 'svelte';
  import Access from './access/Access.svelte';
  import { access } from './access/access.svelte';
  import CutOverlay from './faults/CutOverlay.svelte';
  import { definitions } from './faults/definitions.svelte';
  import { faultPanel } from './faults/panel.svelte';
  import FaultPanel from './faults/FaultPanel.svelte';
  import Panel from './inspector/Panel.svelte';
  import BottomBar from './shell/BottomBar.svelte';
  import BlankScreen from './shell/BlankScreen.svelte';
  import { presentation } from './shell/presentation.svelte';
  import { keyboard, pointer } from './shell/keyboard';
  import KeysDialog from './shell/KeysDialog.svelte';
  import { attempt } from './shell/actions';
  import { open as openRun } from './shell/branches';
  import Menu from './shell/Menu.svelte';
  import Narration from './shell/Narration.svelte';
  import ViewBar from './shell/ViewBar.svelte';
  import PresentControls from './shell/PresentControls.svelte';
  import RunNotice from './shell/RunNotice.svelte';
  import ShareDialog from './shell/ShareDialog.svelte';
  import { side } from './shell/side.svelte';
  import { takeCode } from './shell/sharing';
  import Toasts from './shell/Toasts.svelte';
  import TopBar from './shell/TopBar.svelte';
  import YamlDialog from './shell/YamlDialog.svelte';
  import { eachFrame } from './state/frames';
  import { currentBranch } from './state/currentBranch.svelte';
  import { route } from './state/route.svelte';
  import { settings } from './state/settings.svelte';
  import { store } from './state/store.svelte';
  import { t } from './text/index.svelte';
  import { presenter } from './views/scenes/presenter.svelte';
  import { presentByAddress } from './views/scenes/playing';
  import SceneStrip from './views/scenes/SceneStrip.svelte';
  import LessonSteps from './views/sequence/LessonSteps.svelte';
  import { lesson } from './views/sequence/lesson.svelte';
  import { drawer } from './views/terminal/drawer.svelte';
  import { LOADS } from './views/registry';
  import ViewPlace from './views/ViewPlace.svelte';

  const SLOWEST_FRAME_MS = 250;
  let pasting = $state(false);
  let sharing = $state(false);

  /** The lecture's sixteen messages have their own column, so that they cover nothing. */
  const guided = $derived(lesson.on && !presenter.on);

  onMount(() => {
    void attempt(access.start());
    const stopRoute = route.start();
    currentBranch.start();
    const code = takeCode();
    void definitions.load();
    store.connect(`${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/ws`);
    if (code) void attempt(openRun(code));
    const stopPresenting = presentByAddress();
    const stopFrames = eachFrame((wallMs) => store.frame(Math.min(SLOWEST_FRAME_MS, wallMs)));
    return () => {
      stopFrames();
      stopPresenting();
      store.disconnect();
      stopRoute();
    };
  });
  // Must run before anything is drawn: canvases read their colours from the page.
  $effect.pre(() => settings.apply());
</script>

<svelte:window onkeydown={keyboard} onpointerdowncapture={pointer} />

{#if !presentation.on}<a class="skip on-brass pad-8-16" href="#stage">{t('app.skip')}</a>{/if}
<div class="shell grid" class:presenting={presentation.on} class:resting={!presentation.hasControls}>
  {#if !presentation.on}
    <TopBar onpaste={() => (pasting = true)} onshare={() => (sharing = true)} />
    <ViewBar />
  {/if}
  <main class="grid min-w-0 min-h-0 relative one-column" id="stage">
    <RunNotice />
    <div class="place min-h-0 relative" class:two={side.two}>
      {#if side.two}<div class="part min-w-0 min-h-0 h-full">{#await LOADS[route.cluster]() then { default: Picture }}<Picture />{/await}</div>{/if}
      <div class="part min-w-0 min-h-0 h-full" class:halved={side.panel && side.under}>
        <ViewPlace />
        {#if side.panel && side.under}<aside class="under min-h-0 line-left on-bar line-top"><Panel /></aside>{/if}
      </div>
      {#if presentation.on}<PresentControls />{/if}
      {#if faultPanel.cutting && route.view === 'stage'}<CutOverlay />{/if}
    </div>
    {#if drawer.open && route.view !== 'terminal'}
      {#await import('./views/terminal/TerminalDrawer.svelte') then { default: TerminalDrawer }}<TerminalDrawer />{/await}
    {/if}
    {#if presenter.on}<SceneStrip />{:else if presentation.on && !guided}<div class="grid justify-center on-bar pad-16"><Narration /></div>{/if}
  </main>
  {#if guided}
    <aside class="guided min-h-0 line-left on-bar column">
      <LessonSteps />
      {#if faultPanel.open}<div class="part min-w-0 min-h-0 h-full grow line-top"><FaultPanel /></div>{:else if side.panel && !side.under && route.choice}<div class="part min-w-0 min-h-0 h-full grow line-top"><Panel /></div>{/if}
    </aside>
  {:else if faultPanel.open}<aside class="wide min-h-0 line-left on-bar"><FaultPanel /></aside>{:else if side.panel && !side.under}<aside class="min-h-0 line-left on-bar"><Panel /></aside>{/if}
  {#if !presentation.on}<BottomBar />{/if}
</div>
<YamlDialog bind:open={pasting} />
<ShareDialog bind:open={sharing} />
<Menu />
<Toasts aside={!guided && side.panel && !side.under} />
<KeysDialog />
<BlankScreen />
<Access />

<style>
  .shell {
    height: 100dvh;
    grid-template:
      'top top top' 3.5rem
      'rail main side' minmax(0, 1fr)
      'bottom bottom bottom' auto / auto minmax(0, 1fr) auto;
  }

  main {
    grid-template-rows: minmax(0, 1fr);
    grid-area: main;
  }

  .two {
    display: grid;
    grid-template-columns: 1fr 1fr;
  }

  .two .part + .part {
    border-left: var(--stroke) solid var(--line);
  }

  .presenting {
    grid-template: 'main side' minmax(0, 1fr) / minmax(0, 1fr) auto;
  }

  .resting {
    cursor: none;
  }

  .halved {
    display: grid;
    grid-template-rows: minmax(0, 1fr) minmax(0, 45%);
  }

  aside {
    grid-area: side;
    width: clamp(17rem, 23vw, 25.5rem);
  }

  .wide {
    width: clamp(21rem, 25vw, 28rem);
  }

  .guided {
    width: 27rem;
  }

  .under {
    width: auto;
    border-left: 0;
  }

  /* On a phone the caption and its buttons are below the view. */
  @media (max-width: 800px) {
    .shell:has(> .guided) {
      grid-template:
        'top top' 3.5rem
        'rail main' minmax(0, 1fr)
        'side side' auto
        'bottom bottom' auto / auto minmax(0, 1fr);
    }

    .guided {
      width: auto;
      max-height: 50vh;
      border-left: 0;
      overflow-y: auto;
    }
  }

  .skip {
    position: fixed;
    z-index: 60;
    left: 0.5rem;
    top: -4rem;
  }

  .skip:focus {
    top: 0.5rem;
  }
</style>
