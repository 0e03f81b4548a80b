<!-- Keeps the page up to date with the server whose run it does not show, and says what the worker is doing. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { access } from '../../state/access.svelte';
  import { FrameSocket, type PageSocket } from '../../model/socket';
  import { toasts } from '../../state/toasts.svelte';
  import { currentBranch } from '../../state/currentBranch.svelte';
  import { route } from '../../state/route.svelte';
  import { server } from '../../backends/backend';
  import { store } from '../../state/store.svelte';
  import { localize, t } from '../../text/index.svelte';
  import { exercise } from '../../state/exercise.svelte';
  import type { BranchView, ServerFrame } from '../../wire';
  import { downloadText } from './problems';
  import SiteNotice from './SiteNotice.svelte';
  import type { ClassLink } from '../../backends/site/class/classLink.svelte';
  import { keep, kept } from '../../backends/site/class/kept';

  const { link }: { link: ClassLink } = $props();
  const REPORT_MS = 2000;
  const { own, reporter } = $derived(link);
  const isHere = $derived(link.runsHere(currentBranch.id));
  const phase = $derived(own?.state.phase);
  const progress = $derived(`${exercise.record?.state} ${exercise.record?.goals.map(({ state }) => state === 'met')}`);
  const problem = $derived(reporter.problem === 'lost' ? t('class.lost') : reporter.problem && t('class.unsent', { reason: localize(reporter.problem.told ?? reporter.problem.message) }));
  let isServerLost = $state(false);

  function listen(open: () => PageSocket, frame: (frame: ServerFrame) => void, onLost: (isLost: boolean) => void = () => {}): () => void {
    const socket = new FrameSocket({ hello: () => ({ type: 'hello', is_away: true }), frame, state: (state) => onLost(state === 'lost') }, open);
    socket.open();
    return () => (socket.close(), onLost(false));
  }

  /** A cluster in this browser knows nothing of the class's exams, so the page leaves it while one applies. */
  function takeFromServer(frame: ServerFrame): void {
    if (frame.type !== 'locks') store.take(frame);
    else if (frame.is_exam) store.goTo('main');
  }

  function takeOwn(branches: readonly BranchView[]): void {
    store.follow(branches, true);
    keep({ branches: branches.map((each) => ({ ...each, state: each.state === 'failed' ? each.state : 'stored' })) });
    if (isHere && !exercise.moving && !branches.some(({ id }) => id === currentBranch.id)) leave();
  }

  function leave(): void {
    store.goTo('main');
    store.change = { kind: 'closed', restarted: false };
  }

  const report = () => void reporter.send().catch(() => undefined); // its problem is on the screen

  onMount(() => {
    if (kept().student === access.view.person) store.follow(kept().branches ?? [], true);
    reporter.onElsewhere = (id) => {
      if (!isHere || exercise.record?.exercise !== id || exercise.moving) return;
      route.go('exercises');
      store.goTo('main');
      toasts.say(t('class.elsewhere'), true);
    };
    const timer = setInterval(report, REPORT_MS);
    return () => clearInterval(timer);
  });
  $effect(() => void (isHere && store.inExam && untrack(() => store.goTo('main')))); // without a connection too
  $effect(() => void (isHere && access.noteConnection(isServerLost)));
  $effect(() => void (isHere && progress && untrack(report)));
  $effect(() => (isHere ? untrack(() => listen(() => server.socket('/ws', 'main'), takeFromServer, (isLost) => (isServerLost = isLost))) : undefined));
  $effect(() => (own && phase === 'live' ? untrack(() => listen(() => own.socket('/ws', false), (frame) => frame.type === 'branches' && takeOwn(frame.branches))) : undefined));
  // The download begins while the lecturer still explains the exercise.
  $effect(() => void (store.lesson?.exercise && !own && !link.usesServer && access.view.role !== 'presenter' && untrack(() => link.start())));
  $effect(() => {
    if (own?.state.phase !== 'failed') return;
    const { reason, download } = own.state;
    untrack(() => {
      link.usesServer = true;
      if (download) toasts.say(t('class.notLoaded', { reason: downloadText(download) }), true);
      else if (reason) toasts.say(t('class.failed', { reason }), true);
      if (isHere) leave();
    });
  });
  // A cluster that runs waits for its file as long as the student likes: it may have actions that the server lacks.
  $effect(() => void (own?.missing?.isFinal && !own.hasEnded && (phase !== 'live' || link.awaited > 0) && untrack(() => own.stop(own.missing!))));
  $effect(() => {
    const { weakness } = link;
    if (!weakness) return;
    untrack(() => {
      toasts.say(t(`class.${weakness}`), true);
      own?.stop(); // the address of a reloaded page may have started it
      if (isHere) leave();
    });
  });
</script>

{#if own && phase !== 'failed' && (isHere || link.awaited > 0)}
  <SiteNotice site={own} starting={t('class.starting')} isBusy={link.awaited > 0} warning={isHere ? problem || (isServerLost ? t('class.lost') : '') : ''}>
    <button class="button small rigid" data-testid="use-server" onclick={() => link.choose(true)}>{t('class.useServer')}</button>
  </SiteNotice>
{/if}
