/** Whether a past event still holds, and what to say while nothing happens. Pure functions of an instant's records. */
import { groupBy } from '../../model/groupBy';
import { definitions } from '../../state/definitions.svelte';
import { t } from '../../text/index.svelte';
import type { ConsequenceRecord, FlowRecord, Mark, PodRecord } from '../../wire';
import { isOwn } from '../services/services';
import { hasLeader, type Tables } from './problems';

/** `later`: the marks after it, up to the instant. Marks of a moment, rather than of a state, stay true. */
export function isStillTrue(mark: Mark, table: Tables, later: readonly Mark[]): boolean {
  if (later.some((other) => other.over.includes(mark.id))) return false;
  const pod = () => podOf(mark.subject, table);
  switch (mark.kind) {
    case 'deploy':
    case 'scale':
      return table('object').has(`object/deployments/${mark.subject}`);
    case 'fault':
      return stillBroken(mark, table);
    case 'election':
      return memberOf(mark.subject, table)?.role.endsWith('candidate') ?? false;
    case 'leader':
      return memberOf(mark.subject, table)?.role === 'leader';
    case 'no-leader':
      return !hasLeader(table);
    case 'node-ready':
    case 'node-not-ready':
      return (table('node').get(`node/${mark.subject}`)?.ready === 'True') === (mark.kind === 'node-ready');
    case 'scheduled':
    case 'pod-running':
      return pod() !== undefined && !pod()!.terminating;
    case 'unschedulable':
    case 'nominated':
    case 'permit-wait':
      return pod()?.node === null;
    default:
      return true;
  }
}

/** Chaos has no fault record: it lasts until the mark that ends it. */
function stillBroken({ args, subject }: Mark, table: Tables): boolean {
  const fault = String(args['fault'] ?? '');
  return !definitions.get(fault) || table('fault').has(`fault/${fault}/${subject.split('|').sort().join('|')}`);
}

const podOf = (subject: string, table: Tables): PodRecord | undefined =>
  [...table('pod').values()].find((pod) => `${pod.namespace}/${pod.name}` === subject);

const memberOf = (subject: string, table: Tables) => [...table('raft').values()].find((raft) => raft.component === subject || raft.member === subject);

const ACTIONS = ['fault', 'deploy', 'scale', 'delete'];
/** Changes that leave no mark on the timeline. */
const CHANGES = /^kubectl .*\b(set|rollout|patch|label|taint|drain|cordon|delete|expose|autoscale|create|apply) |^create nodes/;
const SAME_ACTION_NS = 1e9;

/** A failure is over, or has done no harm, and somebody has done something else since. */
export function isOutdated({ tone, began_ns, hosts }: ConsequenceRecord, table: Tables, marks: readonly Mark[]): boolean {
  const ends = [...table('downtime').values()].filter(({ state, is_starting }) => state !== 'partly' && !is_starting).map(({ until_ns }) => until_ns ?? 0);
  const sinceNs = Math.max(began_ns + SAME_ACTION_NS, ...ends);
  if (tone === 'bad') return false;
  const hasChanged = ({ kind, started_ns, title }: FlowRecord) => kind === 'request' && started_ns > sinceNs && CHANGES.test(title);
  return [...table('flow').values()].some(hasChanged) || marks.some(({ kind, t_ns, subject }) => t_ns > sinceNs && ACTIONS.includes(kind) && !hosts.includes(subject));
}

/** A rollout that is paused or has not ended, or else what an autoscaler measures. */
function changeUnderWay(table: Tables): string {
  const apps = [...table('app').values()].filter(({ gone_ns }) => gone_ns === null);
  const sets = groupBy(apps, ({ namespace, owner }) => `app/${namespace}/${owner}`);
  for (const { id, name, state, revision, desired } of apps.filter(({ kind }) => kind === 'Deployment')) {
    const own = sets.get(id) ?? [];
    const ready = own.find((each) => each.revision === revision)?.actual ?? 0;
    if (state === 'Paused') return t('say.rolloutPaused', { name });
    if (own.some((each) => each.revision < revision && each.desired)) return t('say.rollout', { name, ready, count: desired ?? 0 });
  }
  const autoscaler = [...table('object').values()].findLast(({ kind }) => kind === 'HorizontalPodAutoscaler');
  return autoscaler ? t('say.autoscaler', { summary: autoscaler.summary }) : '';
}

/** What to say while no event is told and nothing is wrong: that the Services are up, that clients send requests, or that the cluster is idle. */
export function calmSentence(table: Tables, paused: boolean, ns: number): string {
  const change = paused ? '' : changeUnderWay(table);
  if (change) return change;
  const services = [...table('availability').values()].filter(({ service }) => isOwn(service));
  if (!paused && services.length > 1 && services.every(({ state }) => state === 'up')) return t('say.up');
  const load = table('load').get('load');
  if (!paused && load && ns < load.until_ns) return t('say.load', { server: load.server });
  const used = [...table('object').values()].some((object) => object.resource === 'deployments') || [...table('pod').values()].some((pod) => pod.namespace === 'default');
  return t(paused ? 'say.paused' : used ? 'say.quiet' : 'say.ready');
}
