/** The Overview's arrows: one for each pair of roles and direction, numbered in order. Pure functions. */
import { arrow } from '../../pictures/figure/make';
import type { Tone } from '../../pictures/figure/tones';
import { groupBy } from '../../model/groupBy';
import { PROTOCOLS } from '../../parts/protocols';
import type { ShownStory } from '../../state/shownStory';
import { localize } from '../../text/index.svelte';
import type { Arrow, HopRecord, Reconciliation } from '../../wire';
import { API, CONTROLLERS } from './layout/plane';

export interface Exchange {
  arrow: Arrow;
  /** The boxes that it joins; several if it stands for several workers. */
  ends: [source: string, target: string][];
  /** The same for messages that did not arrive, if others did. They are drawn apart. */
  lost: [source: string, target: string][];
  /** Its first message. */
  event: number;
  /** The parts of its label. The last matters most. */
  labels: string[];
}

const WORKERS = 'workers';
const MOST_LABELS = 2;
const LEADS_NS = 2e9;
const sideOf = (role: string, other: string) =>
  !role.includes('/')
    ? role
    : other.includes('/')
      ? role.replace(/^.*\/(?!kubelet$).*$/, 'runtime').replace(/^.*\//, '')
      : WORKERS;

const latest = (hops: readonly HopRecord[]) => hops.reduce((a, b) => (b.last_ns >= a.last_ns ? b : a));
const wayOf = ({ source, target }: HopRecord) => `${source}>${target}`;
const isRequest = ({ target, protocol }: HopRecord) => target === API && protocol === 'api';

/**
 * What etcd stores is drawn after the request that it is stored for, although it has stored other things before.
 * `atEnd`: the hops at the end of a lesson's step, which may have that request.
 */
function byCauses(hops: readonly HopRecord[], atEnd: readonly HopRecord[]): HopRecord[] {
  const ordered = [...hops].sort((a, b) => a.event - b.event);
  const first = ordered.findIndex(isRequest);
  const isEarly = (hop: HopRecord, at: number) =>
    hop.protocol === 'etcd' && (first < 0 ? atEnd.some(isRequest) : at < first);
  const others = ordered.filter((hop, at) => !isEarly(hop, at));
  if (first >= 0) others.splice(others.findIndex(isRequest) + 1, 0, ...ordered.filter(isEarly));
  return others;
}

/** An arrow has the number of its first message, so one that is used again and again keeps its first label. */
function shortened(labels: readonly string[], keepsFirst: boolean): string[] {
  const ofPod = labels.slice(1).find((each) => each.includes('Pod')) ?? labels.find((each) => each.includes('Pod'));
  return keepsFirst && labels[0] ? [...new Set([labels[0], ofPod ?? labels.at(-1)!])] : labels.slice(-MOST_LABELS);
}

/** Endpoints change before and after a Pod is placed. On the same arrows, they would confuse the order of its messages. */
function withoutEndpoints(hops: readonly HopRecord[]): readonly HopRecord[] {
  const isPlaced = hops.some(
    ({ source, target, label }) =>
      source === 'kube-scheduler' ||
      target === 'kube-scheduler' ||
      (source.endsWith('manager') && localize(label).includes('Pod')),
  );
  return isPlaced ? hops.filter(({ label }) => !localize(label).includes('Endpoint')) : hops;
}

/**
 * The messages of a step: those of its actors since the step before it, and at most a little older than itself. A step
 * that is blocked keeps older attempts. An earlier step may have sent the same kind, so they have no counts. Of a
 * controller's messages about Pods, only the latest belongs to its current decision. A step about trouble shows the
 * messages that have failed in place of others on the same way. While the controller manager's box has the name of
 * one `controller`, the others have no arrows.
 */
export function hopsOfStep(
  hops: readonly HopRecord[],
  { whole, step, index }: ShownStory,
  actors: readonly string[],
  controller?: Reconciliation['controller'],
): HopRecord[] {
  const isOfOther = (hop: HopRecord) =>
    !!controller &&
    [hop.source, hop.target].includes(CONTROLLERS) &&
    localize(hop.controller ?? '') !== localize(controller);
  const afterNs =
    index === 0 || step.tone === 'bad' ? 0 : Math.max(whole.steps[index - 1]!.time_ns, step.from_ns - LEADS_NS);
  const own = hops
    .filter(({ flow, last_ns }) => whole.flows.includes(flow) && last_ns >= afterNs)
    .filter(({ source, target }) => actors.includes(source) || actors.includes(target))
    .filter((hop) => !isOfOther(hop));
  const decided = own.filter(({ source, label }) => source === CONTROLLERS && localize(label).includes('Pod'));
  const refused = step.tone === 'bad' || step.tone === 'wait' ? own.filter(({ failed }) => failed).map(wayOf) : [];
  return own
    .filter(
      (hop) => (!decided.includes(hop) || hop === latest(decided)) && (hop.failed || !refused.includes(wayOf(hop))),
    )
    .map((hop) => ({ ...hop, count: 1 }));
}

export function exchangesOf(hops: readonly HopRecord[], atEnd: readonly HopRecord[] = hops): Exchange[] {
  const ordered = byCauses(withoutEndpoints(hops), atEnd);
  const groups = groupBy(ordered, ({ source, target }) => `${sideOf(source, target)}>${sideOf(target, source)}`);
  return [...groups].map(([key, group], index) => {
    const last = latest(group);
    const ways = [...groupBy(group, wayOf).values()].map(latest);
    const refused = ways.every(({ failed }) => failed);
    const alike = group.filter(({ failed }) => failed === refused);
    const labels = [...groupBy(alike, ({ label }) => localize(label))]
      .filter(([label]) => label)
      .map(([label, same]) => {
        const count = same.reduce((sum, hop) => sum + hop.count, 0);
        return count > 1 && last.protocol !== 'etcd' ? `${label}\u00a0×${count}` : label;
      });
    const [source = '', target = ''] = key.split('>');
    const kept = shortened(
      labels,
      [source, target].some((side) => side === WORKERS || side.endsWith('manager')),
    );
    const endsOf = (isLost: boolean) =>
      ways
        .filter(({ failed }) => (failed && !refused) === isLost)
        .map((hop): [string, string] => [hop.source, hop.target]);
    const tone = refused ? 'bad' : (PROTOCOLS[last.protocol].colour.slice(2) as Tone);
    return {
      arrow: arrow(source, target, { number: index + 1, label: kept.join(', '), tone, refused }),
      ends: endsOf(false),
      lost: endsOf(true),
      event: group[0]!.event,
      labels: kept,
    };
  });
}
