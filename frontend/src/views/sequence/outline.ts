/** The diagram by role: one lane for each role, and the arrows grouped by the steps of a story. Pure functions. */
import { groupBy } from '../../model/groupBy';
import { stepAt } from '../../model/stories';
import { RUNTIMES } from '../../parts/runtimes';
import type { DisplayText, OutlineEntry, Protocol, StoryRecord } from '../../wire';

export interface Lane {
  id: string;
  role: string;
  /** Only of etcd's members, which have their own lanes in an election. */
  host: string;
}

/** Equal messages of one step. Without a protocol, it is a note on one lane. */
export interface OutlineRow {
  /** The first of these messages. */
  event: number;
  /** Indexes of lanes. */
  from: number;
  to: number;
  protocol: Protocol | null;
  label: DisplayText;
  count: number;
  /** The machines at its ends that neither their lanes nor the previous row name. */
  hosts: string[];
  failed: boolean;
  isAnswer: boolean;
}

const LONG_WAIT_NS = 10e9;
/** Equal messages that follow each other more closely are one burst. */
const BURST_NS = 0.2e9;
const ROLES = [
  'kubectl',
  'kube-apiserver',
  'etcd',
  'kube-controller-manager',
  'cloud-controller-manager',
  'kube-scheduler',
  'kubelet',
  'runtime',
  'kube-proxy',
];
/** They react to a fault only after minutes. Their lanes are there from the start, so that the others do not move. */
const REACTING = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'kubelet', 'runtime'];

function laneOf(end: string, splitsEtcd: boolean): Lane {
  const [name = '', host = ''] = end.split('/').reverse();
  if (name === 'etcd' && splitsEtcd) return { id: end, role: name, host };
  const role = RUNTIMES.includes(name) ? 'runtime' : name;
  return { id: role, role, host: '' };
}

/** The lanes of these entries, in the lecture's order. */
export function lanesOf(entries: readonly OutlineEntry[]): Lane[] {
  const splitsEtcd = entries.some(({ protocol }) => protocol === 'raft');
  const isFault = entries[0]?.protocol === null && entries.some(({ source }) => !source.endsWith('/etcd'));
  const ends = [
    ...entries.flatMap(({ source, target }) => [source, target]),
    ...(isFault && !splitsEtcd ? REACTING : []),
  ];
  const lanes = ends.map((end) => laneOf(end, splitsEtcd));
  return [...new Map(lanes.map((lane) => [lane.id, lane])).values()].sort(
    (a, b) => ROLES.indexOf(a.role) - ROLES.indexOf(b.role) || a.id.localeCompare(b.id),
  );
}

/**
 * The index of the step that a message belongs to. Between two steps it leads to the next one, even if that is not known
 * yet, unless a long wait follows. Only the end of such a wait leads to a step that says what is wrong or waited for.
 */
function stepOf(story: StoryRecord, ns: number): number {
  const index = stepAt(story, ns);
  const [endNs, next] = [story.steps[index]!.to_ns ?? Infinity, story.steps[index + 1]];
  if (ns < endNs) return index;
  if (!next) return story.state === 'running' ? index + 1 : index;
  const isProgress = next.tone === 'plain' || next.tone === 'ok';
  return next.from_ns - ns < LONG_WAIT_NS && (isProgress || ns - endNs >= LONG_WAIT_NS) ? index + 1 : index;
}

/**
 * The rows by the index of their step; without a story, all have 0. An answer stays in the step of its request, and
 * a burst of equal messages in the step in which it began.
 */
export function rowsOf(
  entries: readonly OutlineEntry[],
  lanes: readonly Lane[],
  story: StoryRecord | undefined,
): Map<number, OutlineRow[]> {
  const splitsEtcd = lanes.some(({ host }) => host);
  const indexOf = (end: string) => lanes.findIndex(({ id }) => id === laneOf(end, splitsEtcd).id);
  const keyOf = ({ source, target, label, failed }: OutlineEntry) =>
    JSON.stringify([indexOf(source), indexOf(target), label, failed]);
  const requests = new Map<string, number>();
  const bursts = new Map<string, { step: number; ns: number }>();
  let command = 0;
  const steps = groupBy(entries, (entry) => {
    const { source, target, shown_ns: ns } = entry;
    const own = story ? stepOf(story, ns) : 0;
    if (entry.is_answer) return requests.get(`${target} ${source}`) ?? own;
    if (source === 'kubectl') command = entry.event;
    const burst = keyOf(entry) + (entry.protocol === 'etcd' ? command : ''); // each command is stored anew
    const before = bursts.get(burst);
    const step = before && ns - before.ns < BURST_NS ? before.step : own;
    bursts.set(burst, { step, ns });
    requests.set(`${source} ${target}`, step);
    return step;
  });
  const rowOf = (same: OutlineEntry[]): OutlineRow => {
    const { event, source, target, protocol, label, failed, is_answer } = same[0]!;
    const ends = same.flatMap((each) => [each.source, each.target]);
    const unnamed = ends.filter((end) => end.includes('/') && !lanes[indexOf(end)]!.host);
    const hosts = [...new Set(unnamed.map((end) => end.split('/')[0]!))].sort();
    const [from, to] = [indexOf(source), indexOf(target)];
    const count = protocol === 'etcd' ? 1 : same.length; // other components' writes are among them
    return { event, from, to, protocol, label, count, hosts, failed, isAnswer: is_answer };
  };
  return new Map([...steps].map(([step, own]) => [step, withoutRepeats([...groupBy(own, keyOf).values()].map(rowOf))]));
}

const withoutRepeats = (rows: OutlineRow[]): OutlineRow[] =>
  rows.map((row, at) => (row.hosts.join() === rows[at - 1]?.hosts.join() ? { ...row, hosts: [] } : row));
