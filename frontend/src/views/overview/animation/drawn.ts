/** What an animation has drawn after some of its moments. Pure functions. */
import type { Tone } from '../../../pictures/figure/tones';
import { localize, t } from '../../../text/index.svelte';
import type { DisplayText, MomentRecord } from '../../../wire';
import type { Note } from '../troubles';

export const STAGES = ['sandbox', 'image', 'container'] as const;
const SCHEDULER = 'kube-scheduler';

/** Where the object is: at the end of a message, in etcd, beside the scheduler, or on its node. */
export type Place = MomentRecord | 'etcd' | 'waiting' | 'node';

/** The object that the eye follows. `moved`: the moment that has brought it from its `last` place to this one. */
export interface Card {
  subject: string;
  place: Place;
  last: Place | null;
  moved: MomentRecord | null;
  pod: string;
  node: string;
  /** What it requests, or what has become of it. */
  label: DisplayText;
  stages: Partial<Record<(typeof STAGES)[number], MomentRecord>>;
}

export interface Verdict {
  refusal: DisplayText | null;
  evicts: DisplayText | null;
  fits: boolean;
  /** The first is what all nodes get. */
  scores: { moment: MomentRecord; label: DisplayText; tone: Tone; points: number }[];
  /** Why it has won. */
  wins: DisplayText | null;
}

/** Null: the moment does not move the object. */
function placeAfter(moment: MomentRecord, place: Place | undefined): Place | null {
  const { kind, subject, pod, target, protocol } = moment;
  if (kind === 'message' && subject && !pod) return moment;
  if (kind === 'stored')
    return typeof place === 'object' || (!place && pod && !moment.is_last && !moment.node) ? 'etcd' : null;
  if (!pod) return null;
  if (kind === 'asks' || (protocol === 'watch' && target === SCHEDULER)) return 'waiting';
  return kind === 'bound' || protocol === 'watch' || protocol === 'cri' ? 'node' : null;
}

function cardAfter(card: Card | null, moment: MomentRecord): Card | null {
  const { subject, pod, node, kind } = moment;
  const place = placeAfter(moment, card?.place);
  // Its sender has gone on to something else, so the object was not stored.
  if (!place && moment.protocol === 'api' && typeof card?.place === 'object' && card.place.source === moment.source)
    return null;
  if (place && (typeof place === 'object' || !card))
    card = { subject, place, last: null, moved: moment, pod, node, label: '', stages: {} };
  else if (place && card && place !== card.place)
    card = { ...card, subject, place, last: card.place, moved: moment, pod, node };
  if (!card || !pod) return card;
  const stage = STAGES.find((each) => each === kind);
  const hasLabel = stage || moment.is_last || ['asks', 'preemption', 'bound'].includes(kind);
  return {
    ...card,
    label: hasLabel ? moment.label : card.label,
    stages: stage ? { ...card.stages, [stage]: moment } : card.stages,
  };
}

export const cardOf = (moments: readonly MomentRecord[]): Card | null => moments.reduce(cardAfter, null);

/** The moments from the beginning of the latest scheduling decision on. */
export function decisionOf(moments: readonly MomentRecord[]): MomentRecord[] {
  const at = moments.findLastIndex(({ kind }) => kind === 'asks');
  return at < 0 ? [] : moments.slice(at);
}

/** By node. */
export function verdictsOf(decision: readonly MomentRecord[]): Map<string, Verdict> {
  const verdicts = new Map<string, Verdict>();
  const of = (node: string) =>
    verdicts.get(node) ??
    verdicts.set(node, { refusal: null, evicts: null, fits: false, scores: [], wins: null }).get(node)!;
  for (const moment of decision) {
    const { kind, label, tone } = moment;
    if (kind === 'choice') of(moment.node).wins = label;
    for (const { node, text, points } of moment.nodes) {
      if (kind === 'filter') of(node).refusal = text;
      if (kind === 'preemption') of(node).evicts = text;
      if (kind === 'fits') of(node).fits = true;
      if (kind === 'score') of(node).scores.push({ moment, label, tone, points });
    }
  }
  return verdicts;
}

export const totalOf = ({ scores }: Verdict): number => scores.reduce((sum, { points }) => sum + points, 0);

/** A verdict in one line, which stays after the decision. */
export function traceOf(verdict: Verdict): Note | undefined {
  const { refusal, evicts, wins, scores } = verdict;
  const total = scores.length > 0 ? String(totalOf(verdict)) : '';
  if (evicts) return { text: localize(evicts), tone: 'wait', icon: 'minus' };
  if (refusal) return { text: localize(refusal), tone: 'bad', icon: 'cross' };
  if (wins) return { text: `${total} ${localize(wins)}`.trim(), brief: total, tone: 'ok', icon: 'tick' };
  return total ? { text: t('animation.points', { points: total }), brief: total, tone: 'plain' } : undefined;
}

/** The node that a draw by lot points at. It slows down, and stops at the winner. */
export function drawnAt({ nodes, node }: MomentRecord, progress: number): string {
  const hops = Math.min(10, 2 * nodes.length + 1);
  const left = Math.floor(hops * (1 - progress) ** 1.7);
  return nodes.at((nodes.findIndex((each) => each.node === node) - left) % nodes.length)!.node;
}
