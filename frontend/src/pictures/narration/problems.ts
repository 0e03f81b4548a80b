/** What is wrong at an instant, the worst first. Pure functions of its records. */
import { subjectName } from '../../parts/names';
import { definitions } from '../../state/definitions.svelte';
import { fillWords, localize, t, type TextKey } from '../../text/index.svelte';
import type { FaultRecord, PodRecord, ProblemRecord, RecordOf, RecordType } from '../../wire';

export type Tables = <T extends RecordType>(type: T) => ReadonlyMap<string, RecordOf<T>>;

export interface Problem {
  id: string;
  /** One short sentence. */
  title: string;
  /** With its causes, if the server knows any. */
  text?: string;
  /** Of the thing to look at; its panel has its story. */
  address?: string;
  /** Of the outage's own story. */
  story?: string;
  fault?: FaultRecord;
  /** Repairing all faults does not end it. */
  needsEdit?: boolean;
}

const STARTS_WITHIN_NS = 120e9;

export function problemsAt(table: Tables, ns: number): Problem[] {
  const services = [...table('problem').values()];
  const stalls = [...table('outage').values()].map(({ id, what, why }) => ({
    id,
    title: localize(what),
    text: `${localize(what)} ${localize(why)}`,
  }));
  const down = new Set([...table('host').values()].filter((host) => !host.up).map((host) => host.name));
  const nodes = [...table('node').values()].filter((node) => node.ready !== 'True' && !down.has(node.host));
  return [
    ...services.filter((each) => each.is_outage).map(ofServices),
    ...stalls,
    ...(hasLeader(table) || table('outage').has('outage/quorum') ? [] : [{ id: 'leader', title: t('say.no-leader') }]),
    ...services.filter((each) => !each.is_outage).map(ofServices),
    ...[...table('fault').values()].flatMap((fault) => ofFault(fault, table)),
    ...nodes.map(({ id, name, host }) => ({ id, title: say('say.now.not-ready', name), address: `host:${host}` })),
    ...[...table('pod').values()].flatMap((pod) => ofPod(pod, ns)),
  ];
}

/** Whether a running etcd member leads. True if no member is known. */
export function hasLeader(table: Tables): boolean {
  const members = [...table('raft').values()];
  const runs = (component: string) => (table('component').get(component)?.state ?? 'running') === 'running';
  return members.length === 0 || members.some((raft) => raft.role === 'leader' && runs(raft.component));
}

const say = (key: TextKey, subject: string, args = {}) => t(key, { ...args, subject: subjectName(subject) });

function ofServices({ id, title, text, address, downtime, needs_edit }: ProblemRecord): Problem {
  const story = downtime && `downtime:${downtime}`;
  return { id, title: localize(title), text: localize(text), address, story, needsEdit: needs_edit };
}

function ofFault(fault: FaultRecord, table: Tables): Problem[] {
  const { id, subject } = fault;
  const sentence = definitions.get(fault.fault)?.sentence;
  if (!sentence) return [];
  const places = { component: subject, host: `host/${subject}`, link: `link/${subject}` } as const;
  const kind = (['component', 'host', 'link'] as const).find((each) => table(each).has(places[each]));
  const address = kind ? `${kind}:${kind === 'link' ? places.link : subject}` : '';
  return [{ id, title: fillWords(sentence, { subject: subjectName(subject) }), address, fault }];
}

/** A Pod that has failed for good, such as a Job's, is no problem to solve. */
function ofPod(
  { id, uid, namespace, name, status, node, phase, terminating, created_ns }: PodRecord,
  ns: number,
): Problem[] {
  if (terminating || phase === 'Failed') return [];
  const fails = /BackOff|Err/.test(status);
  const hangs = status === 'ContainerCreating' && ns - created_ns > STARTS_WITHIN_NS;
  if (!fails && !hangs && !(node === null && phase === 'Pending')) return [];
  const title = say(fails || hangs ? 'say.now.pod-fails' : 'say.now.pod-waits', `${namespace}/${name}`, { status });
  return [{ id, title, address: `pod:${uid}`, needsEdit: fails && namespace !== 'kube-system' }];
}
