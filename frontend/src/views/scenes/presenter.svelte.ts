/**
 * Presents a scene: Page Down continues, Page Up shows the recording of the previous step, and Page Down returns from it. The
 * buttons of the caption do the same.
 *
 * While a recording is shown, the scene is paused.
 */
import type { Version } from '../../model/timeline';
import { attempt, control } from '../../shell/actions';
import { isInFileEditor } from '../../shell/pressed';
import { presentation } from '../../shell/presentation.svelte';
import { api } from '../../state/api';
import { type Choice, route } from '../../state/route.svelte';
import { store } from '../../state/store.svelte';
import { teaching } from '../../teaching/teaching.svelte';
import type { SceneFocus, SceneRecord } from '../../wire';
import { type Passage, passagesOf, type SceneVersion } from './passages';
import { figureOfTerminals } from './showing';

const BEGINS_MS = 10_000;

class Presenter {
  /** The recorded step that is being replayed; null: none. */
  replay = $state.raw<Passage | null>(null);
  /** The key (see `keyOf`) of the scene whose caption was closed. */
  private closed = $state('');
  /** The user's own branch, from which the scene was started, if it plays on another one. */
  home = $state<string | null>(null);
  /** Whether the clock was paused for a replay, and so has to continue after it. */
  private held = false;
  readonly record: SceneRecord | undefined = $derived(this.replay?.record ?? store.table('scene').get('scene'));
  /** The title of the scene that is about to start, while its cluster boots. */
  starting = $state('');
  /** What the current step selected. The details panel opens only for selections by the user. */
  chosen = $state.raw<Choice | null>(null);
  /** What Page Down does after the end, instead of closing the caption. */
  afterEnd: (() => unknown) | null = null;
  /** What moves between the steps of a saved run, which are all in the past. */
  stepper: ((by: -1 | 1) => void) | null = null;
  /** Whether a caption is on the screen. */
  readonly on = $derived(this.starting !== '' || (this.record !== undefined && keyOf(this.record) !== this.closed));

  /** What the step shows. Recordings of earlier releases have terminals where there are figures now. */
  readonly show: SceneFocus | null = $derived.by(() => {
    const { show = null, terminals = [] } = this.on && !this.starting ? (this.record ?? {}) : {};
    return show?.view === 'terminal' && terminals.length > 0 ? { ...show, view: 'pictures', figure: figureOfTerminals(terminals) } : show;
  });
  /** The same, while its view is open. If the presenter interrupts, the pictures of the cluster show everything. */
  readonly focus: SceneFocus | null = $derived((this.show?.view || 'stage').split('/')[0] === route.view && !(this.record?.interrupted && route.isCluster) ? this.show : null);

  /** Handles keys in the capture phase, so that a clicker works wherever the focus is. */
  start(): () => void {
    const keys = (event: KeyboardEvent) => {
      if (!this.on || teaching.isHere || presentation.blank || event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog[open]')) return;
      if (event.key !== 'PageDown' && event.key !== 'PageUp') return;
      if (isInFileEditor(event)) return;
      event.preventDefault();
      event.stopPropagation();
      if (event.key === 'PageDown') this.next();
      else this.previous();
    };
    addEventListener('keydown', keys, true);
    const stopFrames = store.onFrame(() => this.follow(store.playback.displayNs)); // an earlier listener may have moved it
    return () => {
      removeEventListener('keydown', keys, true);
      stopFrames();
    };
  }

  /** Waits until the page shows that the scene is playing, but not longer than `BEGINS_MS`. */
  begun(scene: string): Promise<void> {
    return new Promise((resolve) => {
      let leftMs = BEGINS_MS;
      const stop = store.onFrame((_, wallMs) => {
        const record = store.table('scene').get('scene');
        leftMs -= wallMs;
        if (leftMs > 0 && !(record?.scene === scene && record.state === 'playing')) return;
        stop();
        resolve();
      });
    });
  }

  async next(): Promise<void> {
    if (this.starting) return;
    if (this.stepper) return this.stepper(1);
    if (this.replay) {
      const { passages, index } = await this.recorded();
      const after = passages[index + 1];
      if (after && after !== passages.at(-1)) this.replayStep(after);
      else this.comeBack();
    } else if (!store.live) this.comeBack();
    else if (this.record?.state !== 'playing') (this.afterEnd ?? (() => this.close()))();
    else {
      if (store.pace.paused) control({ action: 'play' });
      else if (!this.record.waits) void attempt(api.sceneHurry());
      if (this.record.waits) void attempt(api.sceneNext());
    }
  }

  /** Whether there is a step before the one on the screen. */
  get hasPrevious(): boolean {
    return this.record !== undefined && this.record.step > 0 && this.record.steps > 1;
  }

  async previous(): Promise<void> {
    if (!this.hasPrevious) return;
    if (this.stepper) return this.stepper(-1);
    if (!this.replay && store.live && !store.pace.paused) {
      this.held = true;
      control({ action: 'pause' });
    }
    const { passages, index } = await this.recorded();
    const before = passages[index - 1];
    if (before) this.replayStep(before);
  }

  comeBack(): void {
    this.replay = null;
    store.backToLive();
    if (this.held) control({ action: 'play' });
    this.held = false;
  }

  close(): void {
    const record = store.table('scene').get('scene');
    if (this.replay) this.comeBack();
    if (record) this.closed = keyOf(record);
    this.leaveLayout();
  }

  async stop(): Promise<void> {
    if (this.replay) this.comeBack();
    await attempt(api.sceneStop());
    this.leaveLayout();
    this.goHome();
  }

  private leaveLayout(): void {
    presentation.set(false);
    if (route.view === 'pictures') route.go(route.cluster);
  }

  /** Ends the scene or, if it has ended, closes its caption. */
  async leave(): Promise<void> {
    if (this.record?.state === 'playing') await this.stop();
    else this.close();
  }

  /** Returns to the user's own cluster, if the scene played on another one. */
  goHome(): void {
    if (this.home) store.goTo(this.home);
    this.home = null;
  }

  /** The recorded steps, and the position of the one on the screen. A page that was opened during the scene fetches the earlier
   * ones. */
  private async recorded(): Promise<{ passages: Passage[]; index: number }> {
    const find = (passages: readonly Passage[]) => (this.replay ? passages.findIndex(({ record }) => record.step === this.replay?.record.step) : passages.length - 1);
    const reachesBack = (versions: readonly Version[]) => {
      const passages = passagesOf(versions as SceneVersion[]);
      return passages[0]?.record.step === 0 || find(passages) > 1;
    };
    const passages = passagesOf((await store.recording.history('scene', reachesBack)) as SceneVersion[]);
    return { passages, index: find(passages) };
  }

  replayStep(passage: Passage): void {
    this.replay = passage;
    store.scrubTo(passage.fromNs);
    // If both captions are at the same instant, there is nothing to play.
    if (passage.toNs > passage.fromNs) store.playPast(1, Math.max(passage.fromNs, passage.toNs - 1));
  }

  /** Ends the replay of a step when the user moves to another instant. */
  private follow(ns: number): void {
    const { replay } = this;
    if (this.closed && store.live && store.table('scene').get('scene')?.state === 'playing') this.closed = '';
    if (!replay) return;
    if (store.live) this.comeBack();
    else if (ns < replay.fromNs - 1 || ns > replay.toNs) this.replay = null;
  }
}

const keyOf = (record: SceneRecord) => (record.state === 'playing' ? 'playing' : `${record.scene} ${record.state} ${record.step} ${store.run?.branch ?? ''}`);

export const presenter = new Presenter();
