/** Steps through the recording to the previous or next instant at which something happened. */
import { store } from '../state/store.svelte';
import type { Segment } from '../model/recording';

export type Step = 'event' | 'message' | 'milestone';

const MAX_CHAPTERS = 40;

/** Goes back to the previous event; stays at the beginning of the recording. */
export async function stepBack(step: Step): Promise<void> {
  store.stopPlayback();
  if (step === 'milestone') return toMark(-1);
  let ns = store.ns;
  for (let i = 0; i < MAX_CHAPTERS && ns > store.horizonNs; i += 1) {
    const segment = await segmentOf(ns, true);
    if (!segment) return;
    const before = instantsOf(segment, step).filter((t) => t < ns - 1);
    if (before.length > 0) return store.scrubTo(before.reduce((a, b) => Math.max(a, b)));
    ns = segment.fromNs;
  }
  store.scrubTo(store.horizonNs);
}

/** Goes to the next event of the recording; after the last one the view is live again. */
export async function stepForward(step: Step): Promise<void> {
  store.stopPlayback();
  if (step === 'milestone') return toMark(1);
  const { endNs } = store.recording.live;
  let ns = store.ns;
  for (let i = 0; i < MAX_CHAPTERS && ns < endNs; i += 1) {
    const segment = await segmentOf(ns, false);
    if (!segment) return;
    const after = instantsOf(segment, step).filter((t) => t > ns + 1 && t <= endNs);
    if (after.length > 0) return store.scrubTo(after.reduce((a, b) => Math.min(a, b)));
    ns = segment.toNs;
  }
  store.backToLive();
}

async function segmentOf(ns: number, backward: boolean): Promise<Segment | null> {
  if (!(await store.recording.fetch(ns, backward))) return null;
  return store.recording.find(ns, backward);
}

/** Arrivals of the flow in focus. If it has none here, or when stepping by event: everything. */
function instantsOf({ timeline, fromNs, toNs }: Segment, step: Step): number[] {
  const within = (t: number) => t >= fromNs && t <= toNs;
  if (step === 'message') {
    const focus = timeline.focusAt(store.ns) ?? store.pace.focus;
    const visible = timeline.messages.sentBetween(-1, Infinity).filter((message) => !message.quiet && message.flow > 0);
    const own = visible.filter((message) => message.flow === focus);
    return (own.length > 0 ? own : visible).map((message) => timeline.messages.end(message)).filter(within);
  }
  return timeline.instants().filter(within);
}

function toMark(direction: -1 | 1): void {
  const marks = store.recording.live.marks.filter((mark) => mark.prominent);
  const found =
    direction < 0
      ? [...marks].reverse().find((mark) => mark.t_ns < store.ns - 1)
      : marks.find((mark) => mark.t_ns > store.ns + 1);
  if (found) store.scrubTo(found.t_ns);
  else if (direction < 0) store.scrubTo(store.horizonNs);
  else store.backToLive();
}
