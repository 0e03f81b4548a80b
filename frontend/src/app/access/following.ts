/** The presenter's view: the presenter's page sends it, and the pages that follow show it. */
import { api } from '../../state/api';
import { currentBranch } from '../../state/currentBranch.svelte';
import { formatAddress, parseAddress, route } from '../../state/route.svelte';
import { store } from '../../state/store.svelte';
import type { PresenterView, StoryRecord } from '../../wire';

const EVERY_MS = 300;

/** What this page shows. */
export function viewHere(): PresenterView {
  const { view, part, choice, open } = route;
  const isPlayingStep = store.direction === 1 && store.playback.player.goal !== null && store.isCinematic;
  return {
    type: 'presenter',
    branch: currentBranch.id,
    route: formatAddress({ view, choice, open, ...(part ? { part } : {}) }).slice(1),
    step: store.prepared,
    t_ns: store.live || isPlayingStep ? null : Math.round(store.ns),
    story: store.story?.whole.id ?? '',
    story_step: store.story?.index ?? 0,
  };
}

/** Shows the same as the presenter. */
export function follow(wanted: PresenterView): void {
  const { lesson } = store;
  const isInStep = lesson?.is_live ? wanted.branch === lesson.branch : wanted.step === store.prepared && !(lesson && !wanted.step);
  if (!isInStep) return; // one of the two pages is behind the lesson, or both are
  if (store.branches.some((branch) => branch.id === wanted.branch && ['ready', 'stored'].includes(branch.state))) store.goTo(wanted.branch);
  if (viewHere().route !== wanted.route) route.set(parseAddress(`#${wanted.route}`), true);
  const story = store.recording.live.stories.get(wanted.story);
  if (wanted.t_ns !== null && story) store.holdAt(story, wanted.t_ns);
  else if (wanted.t_ns !== null) store.scrubTo(wanted.t_ns);
  else if (story && store.isCinematic) followStory(story, wanted.story_step);
  else if (!store.live) store.backToLive();
}

/** Plays the presenter's step on this page, and does not go beyond it. */
function followStory(story: StoryRecord, index: number): void {
  const isThere = store.story?.whole.id === story.id && store.story.index === index;
  const step = story.steps[index];
  if (step && !(isThere && store.live)) store.playStory(story, isThere ? store.ns : step.from_ns + 1);
  store.playback.player.lead = { story: story.id, index };
}

/** Sends views, the latest at most every `EVERY_MS`. */
export class ViewSender {
  private sent = '';
  private waiting: PresenterView | null = null;
  private timer: ReturnType<typeof setTimeout> | null = null;

  constructor(private readonly send: (view: PresenterView) => Promise<unknown> = api.showView) {}

  show(view: PresenterView): void {
    this.waiting = view;
    if (this.timer === null) this.next();
  }

  private next(): void {
    this.timer = null;
    const text = JSON.stringify(this.waiting);
    if (!this.waiting || text === this.sent) return;
    this.sent = text;
    this.send(this.waiting).catch(() => (this.sent = '')); // the next view is sent anyway
    this.timer = setTimeout(() => this.next(), EVERY_MS);
  }
}
