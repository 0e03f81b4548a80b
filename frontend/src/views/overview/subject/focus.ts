/** What a step of a story or a selection is about, from its addresses and the records. Pure functions. */
import type { Tables } from '../../../state/store.svelte';
import type { AppRecord, BudgetRecord, PodRecord, Reconciliation, StepView } from '../../../wire';
import { CONTROLLERS, SCHEDULER } from '../layout/plane';

export interface Focus {
  /** A story dims the components that take no part in its step; a selection dims only other applications. */
  isStory: boolean;
  /** The roles whose messages are drawn, and all that are not dimmed. Those of workers have their host. */
  actors: string[];
  roles: string[];
  pods: string[];
  /** The id of the workload's record, or of a Pod without an owner. */
  workload: string;
  service: string;
  topic: StepView['topic'];
  decision: Reconciliation | null;
  /** The resource whose use its Pods show. */
  gauge: 'cpu' | 'memory' | '';
}

export type Workload = AppRecord | PodRecord;

const MOST_OWNERS = 4;
const HARM = { down: 2, partly: 1, failing: 0, up: 0 };

const idOf = (address: string, kind: string) => (address.startsWith(`${kind}:`) ? address.slice(kind.length + 1) : '');
const keyOf = ({ namespace, name }: AppRecord) => `${namespace}/${name}`;

export const workloadAt = (id: string, tables: Tables): Workload | undefined =>
  tables.table('app').get(id) ?? tables.table('pod').get(id);

/** The top owner that still exists; else the thing itself. */
function topOf(thing: Workload, tables: Tables): Workload {
  for (let level = 0; level < MOST_OWNERS; level += 1) {
    const owner = tables.table('app').get(`app/${thing.namespace}/${thing.owner}`);
    if (owner?.role !== 'owner' || owner.gone_ns !== null) break;
    thing = owner;
  }
  return thing;
}

export const podsOf = (workload: Workload, tables: Tables): PodRecord[] =>
  [...tables.table('pod').values()].filter(
    (pod) => pod.namespace === workload.namespace && topOf(pod, tables).id === workload.id,
  );

const selects = (app: AppRecord, { namespace, owner, uid }: PodRecord) =>
  app.namespace === namespace && app.pods.some((each) => each === owner || each === uid);

/** The Services or claims of some Pods, oldest first. */
export const appsOf = (role: 'service' | 'claim', pods: readonly PodRecord[], tables: Tables): AppRecord[] =>
  [...tables.table('app').values()]
    .filter((app) => app.role === role && pods.some((pod) => selects(app, pod)))
    .sort((a, b) => a.created_ns - b.created_ns);

/** The budget of some Pods; if they have several, one that refuses. */
export function budgetOf(pods: readonly PodRecord[], tables: Tables): BudgetRecord | undefined {
  const own = [...tables.table('budget').values()].filter((each) => pods.some(({ uid }) => each.pods.includes(uid)));
  return own.find(({ refused }) => refused.length > 0) ?? own[0];
}

export const autoscalerOf = ({ id }: Workload, tables: Tables) =>
  [...tables.table('autoscaler').values()].find(({ workload }) => workload === id);

/** The workloads that some addresses stand for, oldest first. */
function workloadsAt(addresses: readonly string[], tables: Tables): Workload[] {
  const [apps, pods] = [[...tables.table('app').values()], [...tables.table('pod').values()]];
  const things = addresses.flatMap((address): Workload[] => {
    const autoscaler = [...tables.table('autoscaler').values()].find((each) => each.address === address);
    const budget = [...tables.table('budget').values()].find((each) => each.address === address);
    const found =
      tables.table('pod').get(`pod/${idOf(address, 'pod')}`) ??
      apps.find((each) => each.address === address || each.id === autoscaler?.workload);
    if (!found) return pods.filter(({ uid }) => budget?.pods.includes(uid));
    return found.type === 'pod' || found.role === 'owner' || found.role === 'pod'
      ? [found]
      : pods.filter((pod) => selects(found, pod));
  });
  const tops = new Set(things.map((each) => topOf(each, tables)));
  return [...tops]
    .filter((each) => each.type === 'pod' || each.gone_ns === null)
    .sort((a, b) => a.created_ns - b.created_ns);
}

/** Among several workloads, a story is mainly about one that a budget holds, or whose Service has suffered most in it. */
function weightOf(workload: Workload, topic: Focus['topic'], sinceNs: number, tables: Tables): number {
  const pods = podsOf(workload, tables);
  const budget = topic === 'budget' ? budgetOf(pods, tables) : undefined;
  const services = appsOf('service', pods, tables).map(keyOf);
  const harms = [...tables.table('downtime').values()]
    .filter((each) => services.includes(each.service) && !each.because && (each.until_ns ?? Infinity) > sinceNs)
    .map(({ state }) => HARM[state]);
  return (budget ? 4 * (1 + Math.min(1, budget.refused.length)) : 0) + Math.max(0, ...harms);
}

export const isLeaking = ({ namespace, name, containers }: PodRecord, tables: Tables): boolean =>
  containers.some((each) => tables.table('fault').has(`fault/leak-memory/${namespace}/${name}/${each.name}`));

/** CPU if an autoscaler watches that and no Pod leaks; else memory, whose limit is the one that kills. */
function gaugeOf(workload: Workload, pods: readonly PodRecord[], tables: Tables): Focus['gauge'] {
  const metric = autoscalerOf(workload, tables)?.metric;
  return !pods.some((pod) => isLeaking(pod, tables)) && metric === 'cpu' ? 'cpu' : 'memory';
}

const decisionAt = (addresses: readonly (string | undefined)[], tables: Tables) =>
  addresses.map((each) => tables.table('reconciliation').get(`reconciliation/${each}`)).find(Boolean)?.decision ?? null;

/** What a workload brings with it, and the addresses at which a controller may have decided something about it. */
function around(workload: Workload | undefined, about: readonly string[], topic: Focus['topic'], tables: Tables) {
  const pods = workload ? podsOf(workload, tables) : [];
  const services = appsOf('service', pods, tables);
  const named = about.map((each) => idOf(each, 'object').split('object/services/')[1]).find(Boolean);
  const sets = [...tables.table('app').values()].filter(
    (each) => each.kind === 'ReplicaSet' && workload && topOf(each, tables) === workload,
  );
  return {
    pods: [...new Set([...about.map((each) => idOf(each, 'pod')).filter(Boolean), ...pods.map(({ uid }) => uid)])],
    workload: workload?.id ?? '',
    service: services.map(keyOf).find((key) => key === named) ?? (services[0] ? keyOf(services[0]) : (named ?? '')),
    topic,
    gauge: workload && topic === 'load' ? gaugeOf(workload, pods, tables) : ('' as const),
    decision: decisionAt(
      [
        topic === 'budget' ? budgetOf(pods, tables)?.address : undefined,
        ...about,
        ...pods.map(({ uid }) => `pod:${uid}`),
        ...[workload, ...sets].map((each) => (each?.type === 'app' ? each.address : undefined)),
        workload && autoscalerOf(workload, tables)?.address,
      ],
      tables,
    ),
  };
}

/** `steps`: those up to the one on the screen. A step that names no workload keeps that of the one before it. */
export function focusOfStep(steps: readonly StepView[], tables: Tables): Focus {
  const { about, actors, topic, decision, tone } = steps.at(-1)!;
  const candidates = steps.map((step) => workloadsAt(step.about, tables)).findLast((each) => each.length > 0) ?? [];
  const weights = candidates.map((each) => weightOf(each, topic, steps[0]!.from_ns, tables));
  const found = around(candidates[weights.indexOf(Math.max(...weights))], about, topic, tables);
  const pods = found.pods.flatMap((uid) => tables.table('pod').get(`pod/${uid}`) ?? []);
  const named = pods.filter(({ uid }) => about.includes(`pod:${uid}`)).flatMap(({ node }) => node ?? []);
  const hosts = [...named, ...about.map((each) => idOf(each, 'host')).filter(Boolean)];
  const workers = [...tables.table('node').values()].map(({ name }) => name);
  const acting = actors.flatMap((actor): string[] =>
    actor === 'kubelet'
      ? [...new Set(hosts.length > 0 ? hosts : workers)].map((host) => `${host}/kubelet`)
      : actor === 'kube-proxy'
        ? workers.map((host) => `${host}/kube-proxy`)
        : [actor],
  );
  const isHeld = topic === 'budget' && !actors.includes(CONTROLLERS);
  // What a controller is waiting for would distract from somebody else's work, and lags behind a result.
  const isWaiting = tone === 'ok' ? found.gauge === 'cpu' : actors.length === 0 || isHeld;
  const shown = decision ?? (isWaiting ? found.decision : null);
  const components = about.map((each) => idOf(each, 'component')).filter(Boolean);
  return {
    ...found,
    isStory: true,
    decision: shown,
    service: actors.includes(SCHEDULER) ? '' : found.service,
    actors: acting,
    roles: [
      ...acting,
      ...components.flatMap((id) => [id, id.split('/')[1] ?? '']),
      ...(shown ? [CONTROLLERS] : []),
      ...(tone === 'bad' && pods.some(({ node }) => !node) ? [SCHEDULER] : []),
    ],
  };
}

/** Null: the map has nothing to add about the thing at this address. */
export function focusOfSelection(address: string, tables: Tables): Focus | null {
  const [workload] = workloadsAt([address], tables);
  const found = around(workload, [address], address.includes('/poddisruptionbudgets/') ? 'budget' : '', tables);
  if (!workload && !found.service && !found.decision) return null;
  const gauge = workload ? gaugeOf(workload, podsOf(workload, tables), tables) : '';
  return { ...found, gauge, isStory: false, actors: [], roles: [] };
}
