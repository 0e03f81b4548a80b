/** What is wrong at an instant, the worst first. Pure functions of its records. */
import { subjectName } from '../../parts/names';
import { definitions } from '../../state/definitions.svelte';
import { fillWords, localize, t } from '../../text/index.svelte';
import type { FaultRecord, OutageRecord, ProblemRecord, RecordOf, RecordType } from '../../wire';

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
  /** The control plane does not do a part of its work. */
  isStall?: boolean;
  /** It is a stall, or a Service answers no request. */
  isOutage?: boolean;
}

const STALLED: Record<OutageRecord['kind'], string> = {
  api: 'kube-apiserver',
  entry: 'load-balancer',
  quorum: 'etcd',
  scheduler: 'kube-scheduler',
  controllers: 'kube-controller-manager',
  eviction: 'kube-controller-manager',
};

/** The address of one that does not run, or else of the leader, or else of any. */
function componentNamed(wanted: string, table: Tables): string {
  const all = [...table('component').values()].filter(({ name }) => name === wanted);
  const found = all.find(({ state }) => state !== 'running') ?? all.find(({ leader }) => leader) ?? all[0];
  return found ? `component:${found.id}` : '';
}

export function problemsAt(table: Tables): Problem[] {
  const diagnosed = (is: (each: ProblemRecord) => boolean) => [...table('problem').values()].filter(is).map(ofRecord);
  const stalls = [...table('outage').values()].map(({ id, kind, what, why }) => ({
    id,
    address: componentNamed(STALLED[kind], table),
    isStall: true,
    isOutage: true,
    title: localize(what),
    text: `${localize(what)} ${localize(why)}`,
  }));
  const workloads = diagnosed((each) => each.about === 'workload');
  // A diagnosis says more about a hang than its fault does, and takes over the fault's place and repair.
  const faults = [...table('fault').values()]
    .flatMap((fault) => ofFault(fault, table))
    .map((each) => ({ ...each, ...workloads.find(({ id }) => id === `problem/${each.id}`) }));
  return [
    ...diagnosed((each) => each.is_outage),
    ...stalls,
    ...(hasLeader(table) || table('outage').has('outage/quorum')
      ? []
      : [{ id: 'leader', title: t('say.no-leader'), address: componentNamed('etcd', table) }]),
    ...diagnosed((each) => each.about === 'service' && !each.is_outage),
    ...faults,
    ...diagnosed((each) => each.about === 'node'),
    ...workloads.filter((each) => !faults.some(({ id }) => id === each.id)),
  ];
}

/** Whether a running etcd member leads. True if no member is known. */
export function hasLeader(table: Tables): boolean {
  const members = [...table('raft').values()];
  const runs = (component: string) => (table('component').get(component)?.state ?? 'running') === 'running';
  return members.length === 0 || members.some((raft) => raft.role === 'leader' && runs(raft.component));
}

function ofRecord({ id, title, text, address, downtime, needs_edit, is_outage }: ProblemRecord): Problem {
  const story = downtime && `downtime:${downtime}`;
  return {
    id,
    title: localize(title),
    text: localize(text),
    address,
    story,
    needsEdit: needs_edit,
    isOutage: is_outage,
  };
}

function ofFault(fault: FaultRecord, table: Tables): Problem[] {
  const { id, subject } = fault;
  const sentence = definitions.get(fault.fault)?.sentence;
  if (!sentence) return [];
  const places = { component: subject, host: `host/${subject}`, link: `link/${subject}` } as const;
  const kind = (['component', 'host', 'link'] as const).find((each) => table(each).has(places[each]));
  const pod = kind
    ? undefined
    : [...table('pod').values()].find(({ namespace, name }) => subject.startsWith(`${namespace}/${name}/`));
  const address = kind ? `${kind}:${kind === 'link' ? places.link : subject}` : pod ? `pod:${pod.uid}` : '';
  const parts = { subject: subjectName(subject) };
  const isStopped = table('component').get(subject)?.state === 'stopped';
  return [{ id, title: isStopped ? t('say.component-stopped', parts) : fillWords(sentence, parts), address, fault }];
}
