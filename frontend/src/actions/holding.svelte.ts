/** Holding a story: the screen stands at an instant of the recording, and the run is paused. */
import { endOf, stepAt, storyAt } from '../model/stories';
import { backend } from '../backends/current';
import { access } from '../state/access.svelte';
import { api } from '../state/api';
import { store } from '../state/store.svelte';
import { toasts } from '../state/toasts.svelte';
import { t } from '../text/index.svelte';
import type { ControlRequest, StoryRecord } from '../wire';

class Holding {
  /** The run in which this page has paused for a story. */
  private run = $state('');
  /** Where the steps of one story were held, if that was later than their end. */
  private places: { story: string; ns: (number | undefined)[] } = { story: '', ns: [] };
  /** Requests for the clock are sent one after the other, so that a quick second key does not overtake the first. */
  private sending: Promise<unknown> = Promise.resolve();

  get isOn(): boolean {
    return this.run !== '' && this.run === store.runId && (!store.live || store.pace.paused);
  }

  /** Whether the run is still in the step on the screen, so that an action needs no branch. */
  get isAtPresent(): boolean {
    const shown = store.story;
    return this.isOn && shown !== null && shown.whole === this.latest && shown.index === shown.whole.steps.length - 1;
  }

  private get latest(): StoryRecord | undefined {
    return storyAt(store.recording.live.stories.values(), Infinity);
  }

  /** Plays to the end of the step and holds; if it is held there, the next step. A second key ends the step at once. */
  next(): void {
    if (!store.story) return;
    const { whole, index } = store.story;
    const { player } = store.playback;
    const ns = store.playback.displayNs;
    const isPlaying = store.live ? store.isBehind || !store.pace.paused : store.direction === 1;
    const isAtEnd = ns >= (endOf(whole.steps[index]) ?? Infinity);
    const isLast = index === whole.steps.length - 1;
    const canGoOn = whole.state === 'running' && whole === this.latest && backend.isLive;
    if (isAtEnd && isLast && !canGoOn && (!store.isBehind || !isPlaying)) return;
    const wanted = player.goal !== null ? player.goal + 1 : isAtEnd && !isPlaying ? index + 1 : index;
    const goal = Math.min(wanted, whole.steps.length - (canGoOn ? 0 : 1));
    if (isAtEnd && player.goal === null) this.placesOf(whole)[index] = ns;
    if (endOf(whole.steps[goal]) === null) this.control({ action: 'step', step: 'story' });
    else if (store.live) this.control({ action: 'pause' });
    const skipped = player.goal !== null && player.goal < goal ? endOf(whole.steps[player.goal]) : null;
    if (skipped !== null) store.holdAt(whole, skipped);
    const place = this.placesOf(whole)[goal];
    store.playStep(whole, goal, () => {
      if (place !== undefined) store.holdAt(whole, place);
      if (this.run && !store.pace.paused) this.control({ action: 'pause' });
    });
  }

  /** Holds at the end of the previous step; from the first one, at its beginning. */
  previous(): void {
    if (!store.story) return;
    const { whole, index } = store.story;
    const isLeaving = store.playback.player.goal !== null && store.playback.player.goal > index;
    const atEnd = store.playback.displayNs >= (endOf(whole.steps[index]) ?? Infinity);
    if (atEnd && !isLeaving && !store.live) this.placesOf(whole)[index] = store.playback.displayNs;
    this.show(whole, isLeaving ? index : index - 1);
  }

  /** Holds at the end of a step that has happened. */
  show(story: StoryRecord, index: number): void {
    const step = story.steps[index];
    if (store.live || (this.run && !store.pace.paused)) this.control({ action: 'pause' });
    store.holdAt(story, this.placesOf(story)[index] ?? endOf(step) ?? (step ?? story.steps[0]!).from_ns);
  }

  /** Pauses on the instant on the screen. */
  pause(): void {
    if (store.isBehind && store.story) store.holdAt(store.story.whole, store.playback.displayNs);
    this.control({ action: 'pause' });
  }

  /** Plays on from the instant on the screen. */
  resume(): void {
    this.control({ action: 'play' });
    this.run = '';
    if (store.story && !store.live) store.playStory(store.story.whole, store.playback.displayNs);
    else store.backToLive();
  }

  private placesOf(story: StoryRecord): (number | undefined)[] {
    const key = `${store.runId} ${story.id}`;
    if (this.places.story !== key) this.places = { story: key, ns: [] };
    this.places.ns = this.places.ns.map((ns, index) =>
      ns !== undefined && stepAt(story, ns) === index ? ns : undefined,
    );
    return this.places.ns;
  }

  /** Somebody who only watches holds only their own screen. */
  private control(request: ControlRequest): void {
    if (!access.actsHere || !backend.isLive) return;
    this.run = store.runId ?? '';
    this.sending = this.sending
      .then(() => api.control(request))
      .catch((error: unknown) =>
        toasts.say(error instanceof Error && error.message ? error.message : t('app.failed'), true),
      );
  }
}

export const holding = new Holding();
