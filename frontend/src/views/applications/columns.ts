/** The places of a map, each opened into a column: Service, workload, ReplicaSets and Pods. Pure functions. */
import { groupBy } from '../../model/groupBy';
import { podBox } from '../../pictures/figure/make';
import type { Tone } from '../../pictures/figure/tones';
import { toneOf, troubleText } from '../../pictures/services/services';
import { shortPodName } from '../../pictures/stage/pods';
import { localize, t } from '../../text/index.svelte';
import type { AppRecord, AutoscalerRecord, AvailabilityRecord, Box, BudgetRecord, PodRecord } from '../../wire';
import { isWell } from '../overview/subject/rows';
import { type Application, concerns, type Group, podsOf, type Selection } from './applications';
import { idOf, policyBorder, standingOf } from './boxes';
import { type ApplicationMap, isBehind } from './map';

/** One object. `states`: wordings of its state, of which the first that fits is drawn. */
export interface Item {
  id: string;
  address: string;
  kind: string;
  name: string;
  tone: Tone;
  states: string[];
}

export interface PodItem extends Item {
  /** Whether it answers the requests that its Service sends to it; null: it gets none. */
  answers: boolean | null;
}

/** The Pods of one owner. `head`: that owner, unless it is the workload itself. */
export interface PodSet {
  id: string;
  head: Item | null;
  isRetired: boolean;
  pods: PodItem[];
}

export interface Workload {
  head: Item;
  /** The number of Pods to keep room for in each set. */
  replicas: number;
  /** It replaces one set of Pods with another. */
  rolls: boolean;
  /** Its autoscaler, budgets, claims and policies. */
  attachments: Item[];
  sets: PodSet[];
}

export interface Column {
  id: string;
  /** Where calls arrive: a Service. Without a workload, it may also be an Ingress or a machine. */
  entry: Item | null;
  workload: Workload | null;
}

export interface Surroundings {
  services: ReadonlyMap<string, AvailabilityRecord>;
  autoscalers: readonly AutoscalerRecord[];
  budgets: readonly BudgetRecord[];
}

const HASH_LETTERS = 5;
const LONGEST_TAG = 7;
const WORST_FIRST: Tone[] = ['bad', 'wait'];

export function columnsOf({ places }: ApplicationMap, selection: Selection, around: Surroundings): Column[] {
  return places.map((place) => {
    const application = selection.applications.find(({ key }) => key === place.id);
    if (!application) return { id: place.id, entry: placeItem(place, selection.others), workload: null };
    const services = selection.others.filter((other) => other.role === 'service' && isBehind(other, application));
    const entry = together(services.map((service) => serviceItem(service, availabilityOf(service, around))));
    const answersOf = ({ uid }: PodRecord) => {
      if (services.some((service) => availabilityOf(service, around)?.silent?.includes(uid))) return false;
      return services.some((service) => service.endpoints.includes(uid)) ? true : null;
    };
    const { top, name, key, groups } = application;
    const workload = {
      head: top
        ? ownerItem(top, podsOf(application))
        : { id: key, address: '', kind: '', name, tone: 'plain' as const, states: [] },
      replicas: top?.kind === 'Job' ? 1 : (top?.desired ?? 1),
      rolls: top?.kind === 'Deployment' || groups.some(({ owner }) => owner?.id !== top?.id),
      attachments: attachmentsOf(application, selection.others, around),
      sets: groups
        .filter(({ owner }) => top?.kind !== 'Deployment' || owner?.id !== top.id)
        .map((group) => setOf(group, application, answersOf)),
    };
    return { id: key, entry: entry && { ...entry, id: `${entry.id} of ${key}` }, workload };
  });
}

const availabilityOf = ({ namespace, name }: AppRecord, { services }: Surroundings) =>
  services.get(`availability/${namespace}/${name}`);

function placeItem({ id, address, kind, title, tone, state }: Box, others: readonly AppRecord[]): Item {
  const record = others.find((other) => idOf(other) === id);
  return { id, address, kind: record?.kind ?? localize(kind), name: localize(title), tone, states: [localize(state)] };
}

function recordItem(record: AppRecord): Item {
  const { tone, state } = standingOf(record);
  return { id: idOf(record), address: record.address, kind: record.kind, name: record.name, tone, states: [state] };
}

function ownerItem(owner: AppRecord, pods: readonly PodRecord[]): Item {
  const item = recordItem(owner);
  if (owner.desired === null) return { ...item, states: [item.states[0] || owner.detail] };
  const { actual, desired } = owner;
  const listed = pods.filter(({ ready, terminating }) => ready && !terminating);
  const ready = listed.filter(isWell).length;
  if (ready < listed.length)
    return {
      ...item,
      tone: 'bad',
      states: [t('subject.listed', { listed: listed.length, ready }), `${ready}/${desired}`],
    };
  return { ...item, states: [...item.states, actual > desired ? `${actual} → ${desired}` : `${actual}/${desired}`] };
}

function serviceItem(service: AppRecord, availability: AvailabilityRecord | undefined): Item {
  const item = recordItem(service);
  if (!availability || availability.state === 'up')
    return { ...item, states: [item.states[0] || service.detail || service.state] };
  const { state, is_starting } = availability;
  const withoutCause = t(state === 'partly' ? 'service.partly' : is_starting ? 'workload.waiting' : 'service.erring');
  return { ...item, tone: toneOf(availability), states: [troubleText(availability), withoutCause] };
}

/** Several objects of one kind share a box, which shows the one that is worst off. */
function together(items: readonly Item[]): Item | null {
  const worst = WORST_FIRST.flatMap((tone) => items.filter((item) => item.tone === tone))[0] ?? items[0];
  return worst ? { ...worst, name: items.length > 1 ? `${worst.name} +${items.length - 1}` : worst.name } : null;
}

function attachmentsOf(application: Application, others: readonly AppRecord[], around: Surroundings): Item[] {
  const uids = new Set(podsOf(application).map(({ uid }) => uid));
  const tied = groupBy(
    others.filter((other) => concerns(other, application)),
    ({ role }) => role,
  );
  return [
    around.autoscalers.filter(({ workload }) => workload === application.top?.id).map(autoscalerItem),
    around.budgets.filter(({ pods }) => pods.some((uid) => uids.has(uid))).map(budgetItem),
    (tied.get('claim') ?? []).map(claimItem),
    (tied.get('policy') ?? []).map(policyItem),
  ].flatMap((items) => together(items) ?? []);
}

function autoscalerItem({ id, address, least, most, metric, value, target }: AutoscalerRecord): Item {
  const states = [value || t('workload.unmeasured'), value || '?'].map((now) =>
    t('workload.metric', { metric, value: now, target }),
  );
  return {
    id,
    address,
    kind: t('workload.autoscaler'),
    name: t('workload.range', { least, most }),
    tone: 'plain',
    states,
  };
}

function budgetItem({ id, address, name, allowed, refused }: BudgetRecord): Item {
  const isRefusing = refused.length > 0;
  const states = [isRefusing ? t('workload.refuses') : t('workload.allows', { count: allowed })];
  return { id, address, kind: t('workload.budget'), name, tone: isRefusing ? 'bad' : 'plain', states };
}

function claimItem(claim: AppRecord): Item {
  const item = recordItem(claim);
  const states = [[...item.states, claim.detail].filter(Boolean).join(' · '), ...item.states];
  return { ...item, kind: t('apps.claim'), tone: item.tone === 'ok' ? 'orange' : item.tone, states };
}

function policyItem(policy: AppRecord): Item {
  return {
    ...recordItem(policy),
    tone: 'violet',
    states: [localize(policyBorder('', [policy], []).note), t('workload.restricts')],
  };
}

function setOf(
  { owner, pods }: Group,
  application: Application,
  answersOf: (pod: PodRecord) => boolean | null,
): PodSet {
  const isRetired = pods.length === 0 && !owner?.desired;
  const items = pods.map((pod) => ({ ...podItem(pod), answers: answersOf(pod) }));
  if (!owner || owner.id === application.top?.id) return { id: application.key, head: null, isRetired, pods: items };
  const item = ownerItem(owner, pods);
  const head = { ...item, name: setName(owner, application), states: item.states.slice(-1) };
  return { id: owner.id, head, isRetired, pods: items };
}

/** A ReplicaSet is known by its image's tag, which is what a rollout changes, or else by its hash. */
function setName(owner: AppRecord, { groups, name }: Application): string {
  const tagOf = (each: AppRecord | null) => each?.detail.split(':')[1] ?? '';
  const [tag, suffix] = [tagOf(owner), owner.name.replace(`${name}-`, '')];
  if (owner.kind !== 'ReplicaSet') return suffix;
  const isOwn = groups.filter((group) => tagOf(group.owner) === tag).length === 1;
  return tag && isOwn && tag.length <= LONGEST_TAG ? tag : suffix.slice(0, HASH_LETTERS);
}

/** Where only one of them fits, a healthy Pod names its node, and another its state. */
function podItem(pod: PodRecord): Item {
  const { id, address, tone, state } = podBox(pod);
  const name = pod.owner?.startsWith('StatefulSet/') ? pod.name : shortPodName(pod).suffix || pod.name;
  const [word, node] = [localize(state), pod.node ?? ''];
  const states = node ? [`${word} · ${node}`, ...(tone === 'ok' ? [node] : []), word] : [word];
  return { id, address, kind: 'Pod', name, tone, states };
}
