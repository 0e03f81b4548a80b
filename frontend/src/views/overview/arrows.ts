/** The Overview's arrows: one for each pair of roles and direction, numbered in order. Pure functions. */
import { middle, type Point, type Rect, straight } from '../../pictures/figure/geometry';
import { arrow } from '../../pictures/figure/make';
import type { Tone } from '../../pictures/figure/tones';
import { groupBy } from '../../model/groupBy';
import { widthOf } from '../../parts/ends';
import { PROTOCOLS } from '../../parts/protocols';
import { localize } from '../../text/index.svelte';
import type { Arrow, HopRecord } from '../../wire';

export interface Exchange {
  arrow: Arrow;
  /** The boxes that it joins; several if it stands for several workers. */
  ends: [source: string, target: string][];
  /** The same for messages that did not arrive, if others did. They are drawn apart. */
  lost: [source: string, target: string][];
  /** Its first message. */
  event: number;
  /** For where there is room for only one label. */
  brief: string;
}

/** `rectOf` finds boxes by their roles, and the frames of workers by "host:NAME". `upright`: the workers stand in two columns. */
export interface Plan {
  rectOf: (id: string) => Rect | undefined;
  em: number;
  upright: boolean;
  isFlat: boolean;
}

export interface Course {
  lines: Point[][];
  /** The label's anchor, and which of its corners or sides is there, as shares of its size. */
  label: Point;
  align: Point;
  /** The width that the label may have, if it stands on its line. */
  room?: number;
}

export const API = 'kube-apiserver';
const WORKERS = 'workers';
const MOST_LABELS = 2;
const MOST_LETTERS = 33;
const sideOf = (role: string, other: string) => (!role.includes('/') ? role : other.includes('/') ? role.replace(/^.*\/(?!kubelet$).*$/, 'runtime').replace(/^.*\//, '') : WORKERS);
export const sidesOf = (source: string, target: string): Pick<Arrow, 'source' | 'target'> => ({ source: sideOf(source, target), target: sideOf(target, source) });

const latest = (hops: readonly HopRecord[]) => hops.reduce((a, b) => (b.last_ns >= a.last_ns ? b : a));
const isRequest = ({ target, protocol }: HopRecord) => target === API && protocol === 'api';

/**
 * What etcd stores is drawn after the request that it is stored for, although it has stored other things before.
 * `atEnd`: the hops at the end of a lesson's step, which may have that request.
 */
function byCauses(hops: readonly HopRecord[], atEnd: readonly HopRecord[]): HopRecord[] {
  const ordered = [...hops].sort((a, b) => a.event - b.event);
  const first = ordered.findIndex(isRequest);
  const isEarly = (hop: HopRecord, at: number) => hop.protocol === 'etcd' && (first < 0 ? atEnd.some(isRequest) : at < first);
  const others = ordered.filter((hop, at) => !isEarly(hop, at));
  if (first >= 0) others.splice(others.findIndex(isRequest) + 1, 0, ...ordered.filter(isEarly));
  return others;
}

/**
 * Up to two labels, and the one for where there is less room. `isLow`: they share a line. An arrow has the number of its first
 * message, so one that tells of Pods keeps its first labels; any other has the last ones.
 */
function wordsOf(labels: readonly string[], isLow: boolean): { label: string; brief: string } {
  const ofPod = isLow ? (labels.slice(1).find((each) => each.includes('Pod')) ?? labels.find((each) => each.includes('Pod'))) : undefined;
  const two = ofPod ? [...new Set([labels[0]!, ofPod])] : labels.slice(-MOST_LABELS);
  const [both, brief] = [two.join(isLow ? ', ' : '\n'), two.at(-1) ?? ''];
  return { label: isLow && widthOf(both) > MOST_LETTERS ? brief : both, brief };
}

/** Endpoints change before and after a Pod is placed. On the same arrows, they would confuse the order of its messages. */
function withoutEndpoints(hops: readonly HopRecord[]): readonly HopRecord[] {
  const isPlaced = hops.some(({ source, target, label }) => source === 'kube-scheduler' || target === 'kube-scheduler' || (source.endsWith('manager') && localize(label).includes('Pod')));
  return isPlaced ? hops.filter(({ label }) => !localize(label).includes('Endpoint')) : hops;
}

export function exchangesOf(hops: readonly HopRecord[], atEnd: readonly HopRecord[] = hops): Exchange[] {
  const ordered = byCauses(withoutEndpoints(hops), atEnd);
  const groups = groupBy(ordered, ({ source, target }) => `${sideOf(source, target)}>${sideOf(target, source)}`);
  return [...groups].map(([key, group], index) => {
    const last = latest(group);
    const labels = [...groupBy(group, ({ label }) => localize(label))].filter(([label]) => label).map(([label, same]) => {
      const count = same.reduce((sum, hop) => sum + hop.count, 0);
      return count > 1 && last.protocol !== 'etcd' ? `${label}\u00a0×${count}` : label;
    });
    const [source = '', target = ''] = key.split('>');
    const { label, brief } = wordsOf(labels, [source, target].some((side) => side === WORKERS || side.endsWith('manager')));
    const ways = [...groupBy(group, (hop) => `${hop.source}>${hop.target}`).values()].map(latest);
    const refused = ways.every(({ failed }) => failed);
    const endsOf = (isLost: boolean) => ways.filter(({ failed }) => (failed && !refused) === isLost).map((hop): [string, string] => [hop.source, hop.target]);
    const tone = refused ? 'bad' : (PROTOCOLS[last.protocol].colour.slice(2) as Tone);
    return { arrow: arrow(source, target, { number: index + 1, label, tone, refused }), ends: endsOf(false), lost: endsOf(true), event: group[0]!.event, brief };
  });
}

export function courseOf({ source, target }: Pick<Arrow, 'source' | 'target'>, ends: Exchange['ends'], { rectOf, em, upright, isFlat }: Plan): Course | null {
  const toWorkers = source === WORKERS || target === WORKERS;
  const frameOf = (part: string) => rectOf(`host:${part.split('/')[0]}`);
  const isThere = (role: string) => rectOf(role) ?? (toWorkers && frameOf(role));
  const pairs = ends.flatMap(([from, to]) => (isThere(from) && isThere(to) ? [{ from, to }] : []));
  if (pairs.length === 0) return null;
  if (toWorkers) {
    const down = target === WORKERS;
    const lines = pairs.map(({ from, to }) => {
      const part = down ? to : from;
      const way = trunk(rectOf(down ? from : to)!, rectOf(part) ?? frameOf(part)!, frameOf(part)!, (down ? -0.7 : 0.7) * em, em, upright);
      return down ? way : way.reverse();
    });
    const api = rectOf(API)!;
    const y = api.y + api.h + em * (isFlat ? 0.95 : 1.5);
    return { lines, label: { x: middle(api).x + (down ? -1 : 1) * em * (upright ? 0.2 : 1), y }, align: { x: down ? 1 : 0, y: 0.5 } };
  }
  const side = source === 'kubelet' ? 0 : target === 'etcd' || (source !== API && source !== 'etcd') ? -1 : 1;
  const lines = pairs.map(({ from, to }) => straight(rectOf(from)!, rectOf(to)!, side * em * (isFlat ? 0.85 : 0.65)));
  const [start, end] = lines[0]!;
  const at = { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 };
  const shift = em * 0.35;
  if (isFlat && side !== 0) return { lines, label: { x: at.x + Math.sign(start.x - end.x) * shift, y: at.y }, align: { x: 0.5, y: 0.5 }, room: Math.abs(end.x - start.x) - 1.5 * em };
  if (start.y === end.y) return { lines, label: { x: at.x, y: at.y + (side || -1) * shift }, align: { x: 0.5, y: side > 0 ? 0 : 1 } };
  // Between a component and the API server below it, both labels stand on its outer side, one above the other.
  const outer = source === 'kube-scheduler' || target === 'kube-scheduler' ? -1 : 1;
  if (side !== 0) return { lines, label: { x: at.x - side * em * 0.65 + outer * em, y: at.y - em * 0.35 }, align: { x: outer < 0 ? 1 : 0, y: side > 0 ? 1 : 0 } };
  return { lines, label: { x: at.x + (side || 1) * shift, y: at.y }, align: { x: side < 0 ? 1 : 0, y: 0.5 } };
}

/** From the API server to a part of a worker. */
function trunk(api: Rect, part: Rect, frame: Rect, shift: number, em: number, upright: boolean): Point[] {
  const start = { x: middle(api).x + shift * (upright ? 0.4 : 1), y: api.y + api.h };
  if (upright) {
    const y = middle(part).y + shift / 2;
    return [start, { x: start.x, y }, { x: frame.x < start.x ? frame.x + frame.w : frame.x, y }];
  }
  const [x, y] = [middle(part).x + shift, frame.y - em * 1.05 + shift * 0.45];
  return [start, { x: start.x, y }, { x, y }, { x, y: part.y }];
}
