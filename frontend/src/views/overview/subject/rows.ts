/** The lines of a workload's card, the most important first. Pure functions. */
import type { Tables } from '../../../state/store.svelte';
import type { AppRecord, AutoscalerRecord, BudgetRecord, PodRecord, ResourceUse, VolumeRecord } from '../../../wire';
import { appsOf, autoscalerOf, budgetOf, type Focus, isLeaking, podsOf, type Workload } from './focus';

/** `isKilled`: its container has just been killed for lack of memory. */
export type Use = ResourceUse & { isKilled: boolean };

/** A ReplicaSet has an `age` and a `version` only beside another one. The `longest` version aligns their squares. */
export type Row =
  | { kind: 'set'; set: AppRecord; pods: PodRecord[]; age: 'old' | 'new' | ''; version: string; longest: string }
  | { kind: 'pending'; pod: PodRecord }
  | { kind: 'target' | 'range'; autoscaler: AutoscalerRecord; pods: PodRecord[] }
  | { kind: 'use' | 'bounds'; use: Use; pod: PodRecord }
  | { kind: 'budget' | 'eviction'; budget: BudgetRecord; pods: PodRecord[] }
  | { kind: 'claim' | 'attachment'; claim: AppRecord; volume: VolumeRecord | undefined; pods: PodRecord[] };

export const isActive = ({ terminating, phase }: PodRecord): boolean =>
  !terminating && phase !== 'Failed' && phase !== 'Succeeded';

export const useOf = ({ uid, running }: PodRecord, gauge: Focus['gauge'], tables: Tables): Use | undefined => {
  const record = tables.table('usage').get(`usage/${uid}`);
  const use = gauge ? record?.[gauge] : undefined;
  const isKilled = gauge === 'memory' && !!record?.is_killed;
  return use ? { ...use, used: running > 0 ? use.used : 0, isKilled } : undefined;
};

/** The newest ReplicaSet, after the old one that has most Pods. Other workloads stand for themselves. */
function setRows(workload: AppRecord, pods: PodRecord[], isRollout: boolean, tables: Tables): Row[] {
  const sets = [...tables.table('app').values()]
    .filter(({ namespace, owner }) => namespace === workload.namespace && owner === `Deployment/${workload.name}`)
    .filter(({ gone_ns }) => gone_ns === null && workload.kind === 'Deployment')
    .sort((a, b) => b.revision - a.revision);
  const [newest, ...others] = sets;
  if (!newest) return [{ kind: 'set', set: workload, pods, age: '', version: '', longest: '' }];
  const own = ({ name }: AppRecord) => pods.filter(({ owner }) => owner === `ReplicaSet/${name}`);
  const [old] = others
    .filter((each) => isRollout || own(each).length > 0)
    .sort((a, b) => own(b).length - own(a).length);
  const tagOf = ({ detail }: AppRecord) => detail.split(':')[1] ?? '';
  const differ = !!old && tagOf(old) !== tagOf(newest);
  return [...(old ? [old] : []), newest].map((set) => ({
    kind: 'set',
    set,
    pods: own(set),
    version: differ ? tagOf(set) : '',
    longest: differ ? [tagOf(old), tagOf(newest)].sort((a, b) => b.length - a.length)[0]! : '',
    age: !old ? '' : set === old ? 'old' : 'new',
  }));
}

/** Those of the Pod that is worst off. */
function useRows(pods: PodRecord[], gauge: Focus['gauge'], tables: Tables): Row[] {
  const weightOf = ({ pod, use }: { pod: PodRecord; use: Use }) => use.used * (1 + pod.restarts);
  const [busiest] = pods
    .flatMap((pod) => {
      const use = useOf(pod, gauge, tables);
      return use ? [{ pod, use }] : [];
    })
    .sort((a, b) => Number(b.use.isKilled) - Number(a.use.isKilled) || weightOf(b) - weightOf(a));
  return busiest ? (['use', 'bounds'] as const).map((kind) => ({ kind, ...busiest })) : [];
}

/** That of a Pod in trouble comes first. */
function claimRows(pods: PodRecord[], tables: Tables): Row[] {
  const ordered = pods.toSorted((a, b) => Number(isWell(a)) - Number(isWell(b)));
  const claim = ordered.map((pod) => appsOf('claim', [pod], tables)[0]).find(Boolean);
  if (!claim) return [];
  const volume = tables.table('volume').get(`volume/${claim.namespace}/${claim.name}`);
  const users = pods.filter((pod) => appsOf('claim', [pod], tables).includes(claim));
  return (['claim', 'attachment'] as const).map((kind) => ({ kind, claim, volume, pods: users }));
}

export const isWell = ({ ready, actual }: PodRecord): boolean => ready && actual === 'running';

/** `hasRolled`: the story has replaced the workload's Pods, so an old ReplicaSet matters even without any. */
export function rowsOf(workload: Workload, { topic, gauge }: Focus, hasRolled: boolean, tables: Tables): Row[] {
  const all = podsOf(workload, tables);
  const pods = all.filter(isActive);
  const [autoscaler, budget] = [autoscalerOf(workload, tables), budgetOf(pods, tables)];
  const sets = workload.type === 'app' && workload.desired !== null ? setRows(workload, pods, hasRolled, tables) : [];
  const scaling: Row[] = autoscaler ? (['target', 'range'] as const).map((kind) => ({ kind, autoscaler, pods })) : [];
  const guard: Row[] = budget ? (['budget', 'eviction'] as const).map((kind) => ({ kind, budget, pods })) : [];
  const [use, claims] = [useRows(pods, gauge, tables), claimRows(all, tables)];
  const load = pods.some((pod) => isLeaking(pod, tables)) ? [use, scaling] : [scaling, use];
  const first = {
    replicas: sets.length > 1 ? [sets] : [claims, sets],
    load,
    budget: [guard],
    '': [budget?.refused.length ? guard : [], sets.length > 1 ? sets : [], claims, ...(gauge ? load : [])],
  }[topic];
  const found = [...first, claims, sets].find((each) => each.length > 0) ?? [];
  const pending = pods.find(({ node, message }) => !node && message);
  return pending && found.length < 2 ? [...found, { kind: 'pending', pod: pending }] : found;
}
