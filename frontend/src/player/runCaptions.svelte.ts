/** The source for a scene that plays, or has played, in the run on the screen: on one's own cluster, or in a saved run. */
import { api } from '../state/api';
import { store } from '../state/store.svelte';
import type { Figure, SceneRecord } from '../wire';
import { lastInstant, type Passage, passagesOf } from './passages';
import type { Source, Step } from './player.svelte';

const keyOf = (record: SceneRecord) => `${record.scene} ${record.state} ${store.run?.branch}`;

/** Recordings from before figures have terminals instead. */
function showOf({ show, terminals }: SceneRecord): SceneRecord['show'] {
  const panels: Figure['panels'] = terminals.map(({ host, line: command, output }) => ({
    title: host,
    body: {
      form: 'listing',
      command,
      marked: [],
      lines: output
        .trimEnd()
        .split('\n')
        .map((text) => ({ text, tone: 'plain', mono: false, struck: false, address: '' })),
    },
  }));
  return show?.view === 'terminal' && panels.length > 0
    ? { ...show, view: 'pictures', figure: { across: false, panels } }
    : show;
}

class RunCaptions implements Source {
  /** The passage that is played again. Its record stays, because the next caption may begin at its last instant. */
  pinned = $state.raw<Passage | null>(null);
  /** The user's own branch, if the scene plays on another one. */
  home = $state<string | null>(null);
  private closed = $state('');
  /** Whether the clock was paused for a passage, and so has to continue after it. */
  private held = false;
  readonly record = $derived(this.pinned?.record ?? store.table('scene').get('scene'));
  readonly step = $derived.by((): Step | null => {
    const { record } = this;
    if (!record || (record.state !== 'playing' && keyOf(record) === this.closed)) return null;
    const { scene, title, step, steps, say, waits, state, reason, interrupted } = record;
    const show = showOf(record);
    return {
      id: `${scene} ${step}`,
      scene,
      title,
      number: Math.min(step, steps - 1),
      count: steps,
      say,
      show,
      figures: show?.figure ? [show.figure] : [],
      waits,
      state,
      problem: reason,
      isChanged: interrupted,
    };
  });

  constructor() {
    store.onFrame(() => this.follow(store.playback.displayNs)); // an earlier listener may have moved it
  }

  async next(): Promise<unknown> {
    const { record } = this;
    if (store.live && record?.state !== 'playing') return this.close();
    if (store.live)
      return Promise.all([
        store.pace.paused && api.control({ action: 'play' }),
        record?.waits ? api.sceneNext() : store.pace.paused || api.sceneHurry(),
      ]);
    const [now, after] = await this.around(1);
    if (now && now.toNs < Infinity && store.ns < lastInstant(now)) return this.show(now);
    return after && after.toNs < Infinity ? this.play(after) : this.comeBack();
  }

  async previous(): Promise<void> {
    const [now, before] = await this.around(-1);
    const wanted = now && !this.pinned && store.ns >= now.toNs ? now : before;
    if (!wanted) return;
    const holds = store.live && !store.pace.paused;
    this.held ||= holds;
    this.show(wanted);
    if (holds) await api.control({ action: 'pause' });
  }

  /** Ends the scene or, if it has ended, closes its caption. */
  async close(): Promise<void> {
    await this.comeBack();
    const { record } = this;
    if (record?.state !== 'playing') return void (this.closed = record ? keyOf(record) : '');
    await api.sceneStop();
    this.goHome();
  }

  goHome(): void {
    if (this.home) store.goTo(this.home);
    this.home = null;
  }

  /** Shows the end of a passage. */
  show(passage: Passage): void {
    this.pinned = passage;
    store.scrubTo(lastInstant(passage));
  }

  private play(passage: Passage): void {
    this.pinned = passage;
    store.scrubTo(passage.fromNs);
    if (passage.toNs > passage.fromNs) store.playPast(1, lastInstant(passage));
  }

  private async comeBack(): Promise<void> {
    const { held } = this;
    [this.pinned, this.held] = [null, false];
    store.backToLive();
    if (held) await api.control({ action: 'play' });
  }

  /** The passage on the screen, and the one before or after it. A page that was opened later fetches the earlier ones. */
  private async around(by: -1 | 1): Promise<[Passage | undefined, Passage | undefined]> {
    const { pinned } = this;
    const find = (passages: Passage[]) =>
      passages.findLastIndex(({ fromNs, record }) =>
        pinned ? fromNs <= pinned.fromNs && record.step === pinned.record.step : fromNs <= store.ns,
      );
    const passages = passagesOf(await store.recording.history('scene', (versions) => find(passagesOf(versions)) > 1));
    return [passages[find(passages)], passages[find(passages) + by]];
  }

  /** A passage ends when the user moves to another instant. */
  private follow(ns: number): void {
    const { pinned } = this;
    if (this.closed && store.live && this.record?.state === 'playing') this.closed = '';
    if (pinned && store.live)
      this.comeBack().catch(() => undefined); // the clock shows that it is still paused
    else if (pinned && (ns < pinned.fromNs - 1 || ns > pinned.toNs)) this.pinned = null;
  }
}

export const runCaptions = new RunCaptions();
