/**
 * A message's position at an instant, as a share of its route. It depends only on the instant, so that time can run backward
 * or jump. A lost message stops where it was lost; a delayed one waits there.
 */
import type { MessageView } from '../../../wire';

export interface Course {
  sentNs: number;
  arrivesNs: number;
  /** It was lost at `at`, at this instant. */
  lostNs: number | null;
  /** It waited at `at` between these instants; Infinity: it still waits. */
  held: { fromNs: number; untilNs: number } | null;
  /** The share of the route at which it was lost or delayed. */
  at: number;
}

export type Being = 'unsent' | 'moving' | 'waiting' | 'lost' | 'arrived';

export interface Progress {
  u: number;
  being: Being;
}

export function progress(course: Course, ns: number): Progress {
  const { sentNs, arrivesNs, lostNs, held, at } = course;
  if (ns < sentNs) return { u: 0, being: 'unsent' };
  if (lostNs !== null) {
    if (ns >= lostNs) return { u: at, being: 'lost' };
    return { u: at * share(ns, sentNs, Math.min(lostNs, arrivesNs)), being: 'moving' };
  }
  if (held) {
    if (ns >= held.untilNs) {
      return ns >= arrivesNs ? { u: 1, being: 'arrived' } : { u: at + (1 - at) * share(ns, held.untilNs, arrivesNs), being: 'moving' };
    }
    if (ns >= held.fromNs) return { u: at, being: 'waiting' };
    return { u: at * share(ns, sentNs, held.fromNs), being: 'moving' };
  }
  if (ns >= arrivesNs) return { u: 1, being: 'arrived' };
  return { u: share(ns, sentNs, arrivesNs), being: 'moving' };
}

function share(ns: number, from: number, to: number): number {
  return Math.min(1, Math.max(0, (ns - from) / Math.max(1, to - from)));
}

/** The position that is drawn: it follows the real one, but needs at least `hopMs` of real time for the whole route. */
export function follow(shown: number, goal: number, wallMs: number, hopMs: number): number {
  const step = wallMs / hopMs;
  return goal > shown ? Math.min(goal, shown + step) : Math.max(goal, shown - step);
}

/** How a message ended, according to the message log. */
export interface Ends {
  end: (message: MessageView) => number;
  lost: (message: MessageView) => { t_ns: number; where: 'source' | 'link' | 'target' } | null;
  held: (message: MessageView) => { fromNs: number; untilNs: number } | null;
}

/** A message lost at an end of its route is drawn next to the card, so that the cross covers no text. */
const BESIDE = 15;

/** `length`: of the route, in stage units. */
export function courseOf(message: MessageView, ends: Ends, cutAt: () => number, length = Infinity): Course {
  const lost = ends.lost(message);
  // A message that is merely slow does not count as delayed.
  const waited = ends.held(message);
  const held = waited && waited.untilNs > waited.fromNs ? waited : null;
  const beside = Math.min(0.5, Math.max(0.08, BESIDE / length));
  const atEnd = lost?.where === 'source' ? beside : lost?.where === 'target' ? 1 - beside : null;
  const at = atEnd ?? (lost || held ? cutAt() : 0.5);
  return { sentNs: message.sent_ns, arrivesNs: lost ? message.arrives_ns : ends.end(message), lostNs: lost?.t_ns ?? null, held, at };
}
