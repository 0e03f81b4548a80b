<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import Access from './access/Access.svelte';
  import { access } from '../state/access.svelte';
  import FollowingBars from './access/FollowingBars.svelte';
  import JoinButton from './access/JoinButton.svelte';
  import { definitions } from '../state/definitions.svelte';
  import { faultPanel } from '../state/panel.svelte';
  import IconButton from '../parts/IconButton.svelte';
  import { player } from '../player/player.svelte';
  import { lanes, mayHaveLanes, mayHaveStepLanes } from './availability/shown.svelte';
  import BottomBar from './BottomBar.svelte';
  import BudgetNotice from './BudgetNotice.svelte';
  import BlankScreen from './BlankScreen.svelte';
  import { presentation } from '../settings/presentation.svelte';
  import { firstKeys, keyboard, pointer } from './keyboard';
  import Finder from './finder/Finder.svelte';
  import KeysDialog from './KeysDialog.svelte';
  import { attempt } from '../actions/actions';
  import { openCluster, open as openRun } from '../actions/branches';
  import { dialogs } from '../state/dialogs.svelte';
  import Popups, { loadPopups } from './clicks/Popups.svelte';
  import Narration from './narrator/Narration.svelte';
  import ViewBar from './ViewBar.svelte';
  import PresentControls from './PresentControls.svelte';
  import RunNotice from './RunNotice.svelte';
  import { side } from './side.svelte';
  import { takeCluster, takeCode } from './sharing';
  import Toasts from '../parts/Toasts.svelte';
  import { toasts } from '../state/toasts.svelte';
  import TopBar from './TopBar.svelte';
  import ViewSwitch, { hasSwitch } from './ViewSwitch.svelte';
  import YamlDialog from './YamlDialog.svelte';
  import SiteNotice from './site/SiteNotice.svelte';
  import { eachFrame } from '../state/frames';
  import { currentBranch } from '../state/currentBranch.svelte';
  import { restoreEntered, route } from '../state/route.svelte';
  import { backend, inClass, site } from '../backends/current';
  import { settings } from '../settings/settings.svelte';
  import { store } from '../state/store.svelte';
  import { localize, t } from '../text/index.svelte';
  import { projector } from '../actions/projector.svelte';
  import { teaching } from '../actions/teaching.svelte';
  import { exercise } from '../state/exercise.svelte';
  import { playByAddress } from '../teaching/scenes/playing';
  import { sixteenMessages } from '../views/sequence/sixteenMessagesState.svelte';
  import { leaveLessonFor } from './leaving';
  import { drawer } from '../state/drawer.svelte';
  import { logs } from '../state/logs.svelte';
  import { loadView } from './registry';
  import ViewPlace from './ViewPlace.svelte';

  const SLOWEST_FRAME_MS = 250;

  const loadPanel = () => import('../inspector/Panel.svelte');

  /** The lecture's sixteen messages have their own column, so that they cover nothing. */
  const guided = $derived(sixteenMessages.on);
  /** Of a lesson, an exercise shows only its own step, and what a student's class is asked. */
  const isBesideLesson = $derived(route.view === 'exercise' && teaching.leads && teaching.playing?.exercise !== route.part);
  const hasStrip = $derived(!guided && !isBesideLesson && (player.step !== null || teaching.playing !== null));
  /** In the place of the view: what is about to be played, or the step that cannot be. */
  const title = $derived(player.starting ?? (player.step?.state === 'failed' && teaching.playing ? localize(player.step.title) : null));
  const { phone, upright } = $derived(settings);
  /** A phone that follows the presenter shows the picture and its caption, and little else. */
  const following = $derived(phone && access.follows && !presentation.on);
  const hasBars = $derived(!presentation.on && !following);
  /** The row above the view. Notes go there if they fit, so that they do not move the picture. */
  const hasHead = $derived(hasBars && hasSwitch() && access.may('pictures') && (!phone || upright));
  const notesInHead = $derived(hasHead && !phone);
  const hasDrawer = $derived(drawer.open && !store.prepared && route.view !== 'terminal' && !route.isExercises && access.actsHere);
  const hasFaults = $derived(faultPanel.open && access.may('faults'));
  /** On a phone, a sheet, a caption or the terminal takes the place of the clock. */
  const crowded = $derived(phone && (guided || hasFaults || side.panel || hasDrawer || player.on || (hasStrip && store.lesson?.question?.phase === 'voting')));
  const hasClock = $derived(hasBars && !route.isExercises && route.view !== 'check' && access.may('pictures') && !(phone && store.live && (crowded || ['terminal', 'scenes', 'atlas', 'explain'].includes(route.view))));
  /** A lesson has its caption instead. */
  const isOnItsOwn = $derived(!player.on && !(teaching.playing && teaching.leads) && !route.isExercises);
  const hasNarrator = $derived(isOnItsOwn && (access.may('why') || access.may('repair')) && (!hasBars || (phone ? route.isCluster && !crowded : hasClock)));

  $effect(() => void (store.tellsStories = isOnItsOwn && access.may('why') && !guided));
  $effect(() => store.setShowsNoMessages(['terminal', 'objects', 'applications', 'exercise'].includes(route.view) && !side.two));

  const opened = $derived(route.view === 'exercise' ? route.part : '');
  $effect(() => void (opened && untrack(() => leaveLessonFor(opened))));

  // For the first click, but not on a whole class's phones; `tellMissingPart` tells of a failure.
  $effect(() => void (access.isKnown && !following && Promise.all([loadPanel(), loadPopups()]).catch(() => undefined)));

  /** A student who opens a link to an exercise stops following the presenter. */
  function workAloneIfLinked(event?: Event): void {
    if (route.isExercises && event?.isTrusted !== false) access.following = false;
  }

  onMount(() => {
    void attempt(access.start());
    addEventListener('hashchange', restoreEntered); // before all that read the address
    const stopHandIns = exercise.watchAddress();
    currentBranch.start();
    openLinked();
    addEventListener('hashchange', openLinked); // before the route's listener
    if (backend.isLive) addEventListener('vite:preloadError', tellMissingPart);
    const stopRoute = route.start();
    workAloneIfLinked();
    addEventListener('hashchange', workAloneIfLinked);
    void definitions.load();
    player.loadView = loadView;
    const stopPresenting = playByAddress();
    store.connect();
    const stopProjecting = projector.listen(() => access.may('present'));
    const stopFrames = eachFrame((wallMs) => store.frame(Math.min(SLOWEST_FRAME_MS, wallMs)));
    return () => {
      stopFrames();
      stopPresenting();
      stopProjecting();
      store.disconnect();
      stopRoute();
      stopHandIns();
      removeEventListener('hashchange', restoreEntered);
      removeEventListener('hashchange', openLinked);
      removeEventListener('hashchange', workAloneIfLinked);
      removeEventListener('vite:preloadError', tellMissingPart);
    };
  });

  /** Opens the run or the cluster in the address, once the route has followed it. */
  function openLinked(): void {
    const [code, cluster] = [takeCode(), takeCluster()];
    if (code || cluster) setTimeout(() => attempt<unknown>(code ? openRun(code) : openCluster(cluster!)));
  }

  /** A browser does not try a failed import again until the page is reloaded. */
  function tellMissingPart(): void {
    const text = t('app.partMissing');
    if (!toasts.items.some((toast) => toast.text === text)) toasts.say(text, true);
  }

  const hasFile = (event: DragEvent) => event.dataTransfer?.types.includes('Files') === true;
  /** A file that no view has taken is a hand-in, a course's progress, a manifest or a lesson. */
  function drop(event: DragEvent): void {
    const file = event.dataTransfer?.files[0];
    if (!file || event.defaultPrevented) return;
    event.preventDefault();
    void import('../teaching/opening').then(({ openDropped }) => openDropped(file));
  }

  // Must run before anything is drawn: canvases read their colours from the page.
  $effect.pre(() => settings.apply());
</script>

<svelte:window onkeydown={keyboard} onkeydowncapture={firstKeys} onpointerdowncapture={pointer} ondragover={(event) => hasFile(event) && event.preventDefault()} ondrop={drop} />

{#snippet panel()}{#await loadPanel() then { default: Panel }}<Panel />{/await}{/snippet}
{#snippet faults()}{#await import('./faults/FaultPanel.svelte') then { default: FaultPanel }}<FaultPanel />{/await}{/snippet}

{#if !presentation.on}<a class="skip on-brass pad-8-16" href="#stage">{t('app.skip')}</a>{/if}
{#if site}<SiteNotice {site} isAwaited={teaching.isWaiting} />{/if}
<div class={['shell grid', { presenting: presentation.on, resting: !presentation.hasControls, phone, upright }]} data-behind={store.isBehind && !access.follows}>
  {#if hasBars}
    <TopBar />
    <ViewBar />
  {:else if following}<FollowingBars />{/if}
  <main class="relative column min-w-0 min-h-0" id="stage">
    {#if exercise.record && route.view !== 'exercise' && route.view !== 'course'}{#await import('../views/exercises/ExerciseBar.svelte') then { default: ExerciseBar }}<ExerciseBar />{/await}{/if}
    {#if hasHead}
      <div class={['head aligned gap-4-8 pad-4-8', { wrapping: upright }]}>
        <ViewSwitch />
        {#if notesInHead}<div class="flex min-w-0 push-end"><Toasts /></div>{/if}
      </div>
    {/if}
    <BudgetNotice />
    <div class={['place grow min-h-0 relative', { two: side.two }]} data-prepared={store.prepared}>
      <RunNotice />
      {#if side.two}<div class="part min-w-0 min-h-0 h-full">{#await loadView(route.cluster) then Picture}<Picture />{/await}</div>{/if}
      <div class={['part min-w-0 min-h-0 h-full', { halved: side.panel && side.under }]}>
        {#if title !== null}
          <div class="h-full column middle items-center gap-12 pad-16 text-center" role="status" data-testid="scene-starting">
            <b class="title text-brass">{title}</b>
            {#if player.starting !== null}<p class="muted text-20">{t('teach.preparing')}</p><progress aria-hidden="true"></progress>{/if}
          </div>
        {:else if store.run || !(site || inClass)}<ViewPlace />{/if}
        {#if side.panel && side.under}<aside class="under min-h-0 line-left on-bar line-top">{@render panel()}</aside>{/if}
      </div>
      {#if presentation.on}<PresentControls />{/if}
      {#if faultPanel.cutting && route.view === 'stage'}{#await import('./faults/CutOverlay.svelte') then { default: CutOverlay }}<CutOverlay />{/await}{/if}
    </div>
    {#if !notesInHead}<div class={['notes flex', { floating: route.isCluster, 'at-start': route.view === 'overview' && store.tellsStories, 'pad-4-8': toasts.items.length > 0 }]}><Toasts /></div>{/if}
    {#if presentation.on && route.isCluster && mayHaveLanes()}
      {#if lanes.areOpen}{#await import('./availability/ServiceLanes.svelte') then { default: ServiceLanes }}<div class="pad-4-8"><ServiceLanes /></div>{/await}
      {:else}<div class="summary relative">{#await import('./availability/SummaryLane.svelte') then { default: SummaryLane }}<SummaryLane />{/await}</div>{/if}
    {/if}
    {#if mayHaveStepLanes()}{#await import('./availability/StepLanes.svelte') then { default: StepLanes }}<StepLanes />{/await}{/if}
    {#if hasDrawer}
      {#await import('../views/terminal/TerminalDrawer.svelte') then { default: TerminalDrawer }}<TerminalDrawer />{/await}
    {/if}
    {#if teaching.recording}{#await import('../teaching/Recorder.svelte') then { default: Recorder }}<Recorder />{/await}{/if}
    {#if hasStrip}{#await import('../teaching/CaptionStrip.svelte') then { default: CaptionStrip }}<CaptionStrip />{/await}{/if}
    {#if hasBars && phone && access.view.is_class && !access.actsHere && !side.panel && !route.isExercises}<div class="flex pad-4-8"><JoinButton /></div>{/if}
  </main>
  {#if guided}
    <aside class="guided min-h-0 line-left on-bar column">
      {#await import('../views/sequence/SixteenMessages.svelte') then { default: SixteenMessages }}<SixteenMessages />{/await}
      {#if hasFaults}<div class="part min-w-0 min-h-0 h-full grow line-top">{@render faults()}</div>{:else if side.panel && !side.under && route.choice}<div class="part min-w-0 min-h-0 h-full grow line-top">{@render panel()}</div>{/if}
    </aside>
  {:else if hasFaults}<aside class="wide min-h-0 line-left on-bar">{@render faults()}</aside>{:else if side.panel && !side.under}
    <aside class="min-h-0 relative line-left on-bar">
      {@render panel()}
      {#if phone && !route.choice}<span class="close absolute"><IconButton icon="cross" label={t('panel.close')} onclick={() => side.toggle()} /></span>{/if}
    </aside>
  {/if}
  {#if hasNarrator}<Narration />{/if}
  {#if hasClock}<BottomBar />{/if}
</div>
<YamlDialog bind:open={dialogs.yaml} />
{#await import('./ShareDialog.svelte') then { default: ShareDialog }}<ShareDialog bind:open={dialogs.share} />{/await}
{#if logs.subject && access.may('pictures')}{#await import('../views/logs/LogViewer.svelte') then { default: LogViewer }}<LogViewer subject={logs.subject} />{/await}{/if}
<Popups />
{#if dialogs.runs}{#await import('./RunsDialog.svelte') then { default: RunsDialog }}<RunsDialog bind:open={dialogs.runs} />{/await}{/if}
{#if dialogs.clip}{#await import('./ClipDialog.svelte') then { default: ClipDialog }}<ClipDialog />{/await}{/if}
{#if dialogs.finder}<Finder />{/if}
{#if dialogs.term}{#await import('../views/course/TermDialog.svelte') then { default: TermDialog }}<TermDialog />{/await}{/if}
<KeysDialog />
<BlankScreen />
<Access />
{#if inClass && access.isKnown}{#await import('./site/InClass.svelte') then { default: InClass }}<InClass link={inClass} />{/await}{/if}
{#if store.table('scene').size > 0}{#await import('../teaching/LiveScene.svelte') then { default: LiveScene }}<LiveScene />{/await}{/if}
{#if teaching.playing && access.isKnown}{#await import('../teaching/LessonFollower.svelte') then { default: LessonFollower }}<LessonFollower />{/await}{/if}

<style>
  .shell {
    height: 100dvh;
    grid-template:
      'top top top' 3.5rem
      'rail main side' minmax(0, 1fr)
      'narrator narrator narrator' auto
      'bottom bottom bottom' auto / auto minmax(0, 1fr) auto;
  }

  main {
    grid-area: main;
  }

  /* Words for screen readers in a list that scrolls would otherwise make the page longer. */
  .shell {
    position: relative;
    overflow: clip;
  }

  main > :global(:not(.place)) {
    flex: none;
  }

  .head {
    min-height: 3.1rem;
  }

  .title {
    font-size: var(--text-32);
  }

  .summary {
    height: 1.25rem;
  }

  /* In a row of their own, they would move the map. */
  .floating {
    position: absolute;
    z-index: 10;
    inset: 0 0 auto auto;
    padding-block: 0;
  }

  /* The other corner of the map has a controller's decision. */
  .at-start {
    inset: 0 auto auto 0;
  }

  .two {
    display: grid;
    grid-template-columns: 1fr 1fr;
  }

  .two .part + .part {
    border-left: var(--stroke) solid var(--line);
  }

  .presenting {
    grid-template: 'main side' minmax(0, 1fr) 'narrator narrator' auto / minmax(0, 1fr) auto;
  }

  /* A lesson's buttons would cover them below the picture. */
  .presenting .notes {
    order: -1;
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

  .phone:not(.presenting) {
    grid-template:
      'top top top' 3.3rem
      'rail main side' minmax(0, 1fr)
      'rail narrator narrator' auto
      'rail bottom bottom' auto / auto minmax(0, 1fr) auto;
  }

  .phone aside {
    width: min(24rem, 48vw);
    overflow-y: auto;
  }

  /* On an upright phone the column next to the view is a sheet below it. */
  .shell.phone.upright {
    grid-template: 'top' auto 'main' minmax(0, 1fr) 'side' auto 'narrator' auto 'bottom' auto 'rail' auto / minmax(0, 1fr);
  }

  .upright > :global(header) {
    height: 3.3rem;
  }

  .upright aside {
    width: auto;
    height: 46dvh;
    border: 0;
    border-top: var(--stroke-strong) solid var(--line-strong);
    border-radius: var(--radius-card) var(--radius-card) 0 0;
  }

  .close {
    top: 0;
    right: var(--space-8);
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
