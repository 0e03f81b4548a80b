/**
 * The player's source for prepared lessons and scenes. It follows `teaching.playing`: it fetches the step and its view, and then
 * changes caption, picture and options at once. Until then the previous step stays.
 */
import { access } from '../state/access.svelte';
import { backend } from '../backends/current';
import { player, type Source, type Step } from '../player/player.svelte';
import { stepsUpTo } from '../player/preparedSteps';
import { StepPlayback } from '../player/stepPlayback.svelte';
import { currentBranch, PREPARED } from '../state/currentBranch.svelte';
import { parseAddress, route } from '../state/route.svelte';
import { store } from '../state/store.svelte';
import { undoOffer } from '../state/undoOffer.svelte';
import { t } from '../text/index.svelte';
import { drawer } from '../state/drawer.svelte';
import type { PlayingLesson, PreparedStep, Words } from '../wire';
import { type ClusterSwitch, clusterSwitch } from './clusterSwitch';
import { loadKeywords } from './keywords';
import { projector } from '../actions/projector.svelte';
import { teaching } from '../actions/teaching.svelte';

const RETRY_MS = 2000;

/** `playback`: null if the step is not on the screen. `problem`: why it could not be fetched. */
interface Position {
  playing: PlayingLesson;
  playback: StepPlayback | null;
  problem?: Words;
}

const stepOf = ({ lesson, step, shown, is_live }: PlayingLesson) =>
  `${lesson.id} ${step} ${shown.key}/${shown.step} ${is_live}`;
const moveOf = (playing: PlayingLesson) => `${stepOf(playing)} ${playing.shown.move}`;

async function loadPicture({ show }: PreparedStep): Promise<void> {
  await Promise.all([
    player.loadView(parseAddress(`#/${show.view || 'stage'}`).view),
    show.view === 'pictures/keywords' && loadKeywords(),
  ]);
}

class LessonSource implements Source {
  position = $state.raw<Position | null>(null);
  /** The next step is being fetched. */
  isFetching = $state(false);
  /** How many of the picture's requests are not answered yet. */
  requests = 0;
  /** The live cluster that this page waits for. */
  going = $state.raw<Promise<string> | null>(null);
  /** Whether the step on the screen has changed clusters. */
  switched = $state<ClusterSwitch | null>(null);
  private move = '';
  private hasBegun = false;
  /** Whether the lesson is on the screen; a student may be in a branch of their own. */
  readonly isHere = $derived.by(() => {
    const { playing, problem } = this.position ?? {};
    return (
      !!playing && (playing.is_live ? currentBranch.id === playing.branch : currentBranch.id === PREPARED || !!problem)
    );
  });
  readonly playback = $derived(this.isHere ? this.position!.playback : null);
  readonly step = $derived.by((): Step | null => {
    if (!this.position || !this.isHere) return null;
    const {
      playback,
      position: { playing, problem },
    } = this;
    const { lesson } = playing;
    const failure = playing.problem ?? problem ?? null;
    return {
      id: stepOf(playing),
      scene: lesson.scene,
      title: lesson.title,
      number: playing.step,
      count: lesson.steps,
      say: playing.away ? (playback?.step.say ?? playing.away) : playing.caption,
      show: playback?.show ?? null,
      figures: playback?.step.figures.map(({ figure }) => figure) ?? [],
      waits: (playback?.isAtEnd ?? true) && !this.isFetching && !playing.is_preparing,
      state: problem ? 'failed' : playing.is_over && lesson.scene ? 'done' : 'playing',
      problem: failure,
      isChanged: playing.is_live,
    };
  });

  /** While a step plays on this screen, its end comes first, however far the server's clock is. Only a step that waits is left. */
  next(): unknown {
    if (this.going) return teaching.send('return');
    if (this.isFetching || (this.playback?.isAtEnd && this.step?.waits === false)) return;
    return teaching.send(!this.isHere ? 'return' : this.playback?.isAtEnd === false ? 'seek' : 'next');
  }

  previous(): unknown {
    return teaching.send(this.isHere ? 'previous' : 'return');
  }

  close(): unknown {
    return teaching.send('end');
  }

  /** `comesAlong`: this page shows each new step. Calling it again with the same move changes only votes and the like. */
  async follow(playing: PlayingLesson | null, comesAlong: boolean): Promise<void> {
    const move = playing && comesAlong ? moveOf(playing) : '';
    if (!playing || !comesAlong) [this.position, this.isFetching] = [playing && { playing, playback: null }, false];
    else if (move === this.move && this.position && moveOf(this.position.playing) === move)
      this.position = { ...this.position, playing };
    if (move === this.move) return;
    this.move = move;
    if (!playing || !comesAlong) return;
    if (playing.is_live) return this.show({ playing, playback: null });
    const { position, isHere } = this;
    const isSeek = isHere && position?.playback && stepOf(position.playing) === stepOf(playing);
    this.isFetching = !isSeek;
    const playback = isSeek ? position.playback : await this.fetch(playing).catch((error: unknown) => error as Error);
    if (move !== this.move || !teaching.playing) return;
    if (playback instanceof Error) this.fail(teaching.playing, playback);
    else this.show({ playing: teaching.playing, playback });
  }

  /** A lesson or a detour was started. Its first move may look like the one on the screen. */
  begin(playing: PlayingLesson | null): void {
    this.hasBegun = true;
    if (!playing || moveOf(playing) !== this.move) return;
    this.move = '';
    void this.follow(playing, true);
  }

  private async fetch({ shown }: PlayingLesson): Promise<StepPlayback> {
    const steps = await stepsUpTo(shown);
    await loadPicture(steps.at(-1)!);
    return new StepPlayback({ key: shown.key, step: shown.step }, steps);
  }

  private show(position: Position): void {
    const {
      playing: { shown, branch, waits },
      playback,
    } = position;
    const hasJoined = this.position?.playing.shown.move === shown.move || (!this.position && waits);
    if (route.view === 'exercise') route.go(route.cluster);
    if (projector.shown) projector.tell('');
    if (this.position?.playing.is_live) undoOffer.clear(); // its Undo was for the live cluster
    const before = this.position?.playing;
    if (!before || !this.isHere || !this.position?.playback || stepOf(before) !== stepOf(position.playing))
      this.switched = playback && clusterSwitch(before, position.playing, playback.step.show.view);
    this.arrive(position);
    if (!playback) return store.goTo(branch);
    drawer.open = false; // a terminal needs the live cluster
    playback.seek(hasJoined && waits ? null : shown.from_ms, shown.plays);
    setTimeout(() => {
      backend.warmUp?.();
      for (const each of teaching.collecting ? [] : shown.ahead)
        stepsUpTo(each)
          .then((steps) => loadPicture(steps.at(-1)!))
          .catch(() => undefined); // it is told when it is needed
    }, 300);
  }

  /** A title stays until its own lesson has begun; the page may get the steps of another one before that. */
  private arrive(position: Position): void {
    if (this.hasBegun) [player.starting, player.returns] = [null, player.returns + 1];
    [this.position, this.isFetching, this.hasBegun] = [position, false, false];
  }

  /** Without a status the connection has failed, so it tries again. */
  private fail(playing: PlayingLesson, error: Error & { status?: number }): void {
    const [{ move }, text] = [this, error.message || t('teach.notFetched')];
    this.arrive({ playing, playback: null, problem: { en: text, ko: text } });
    if (error.status) return;
    setTimeout(() => {
      if (move !== this.move) return;
      this.move = '';
      void (teaching.own ? teaching.send('return') : this.follow(teaching.playing, true));
    }, RETRY_MS);
  }

  /** Goes on live from the instant on the screen. Resolves to the branch when the page shows it; to "" if that was cancelled, or has
   * failed, which the step tells. */
  goLive(): Promise<string> {
    this.going ??= this.startLive().finally(() => (this.going = null));
    return this.going;
  }

  private async startLive(): Promise<string> {
    const { playback, isFetching } = this;
    if (!access.actsHere) throw new Error(t(backend.isLive ? 'teach.ownBranch' : 'saved.needsServer'));
    if (isFetching) return '';
    const t_ns = playback?.isAtEnd && store.live ? null : Math.round(store.ns);
    if (playback) playback.plays = false;
    const asked = (playback && (await teaching.request({ action: 'leave', t_ns }))) ?? teaching.playing;
    for (let playing = teaching.playing; playing && asked; playing = teaching.playing) {
      if (playing.is_live && store.run?.branch === playing.branch) return playing.branch;
      if (
        !playing.is_live &&
        (playback !== this.playback ||
          (!playing.is_preparing && (playing.problem || playing.shown.move > asked.shown.move)))
      )
        break;
      await new Promise((resolve) => setTimeout(resolve, 20));
    }
    return '';
  }

  /** The paused copy of the step, for what the recording cannot answer; "" if this person has none. */
  async copy(): Promise<string> {
    if (teaching.own) return access.may('present') ? ((await teaching.own.copy?.()) ?? '') : '';
    for (const { playback } = this; playback === this.playback && store.lesson;) {
      if (store.lesson.branch) return store.lesson.branch;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    return '';
  }
}

export const lessonSource = new LessonSource();
