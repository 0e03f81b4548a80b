/** Whether a failure is still news, and what to say before the first story. Pure functions of an instant's records. */
import { t } from '../../text/index.svelte';
import type { ConsequenceRecord, FlowRecord, Mark } from '../../wire';
import { isOwn } from '../services/services';
import type { Tables } from './problems';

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

/** What to say while no event is told and nothing is wrong: that the Services are up, that clients send requests, or that the cluster is idle. */
export function calmSentence(table: Tables, paused: boolean, ns: number): string {
  const services = [...table('availability').values()].filter(({ service }) => isOwn(service));
  if (!paused && services.length > 1 && services.every(({ state }) => state === 'up')) return t('say.up');
  const load = table('load').get('load');
  if (!paused && load && ns < load.until_ns) return t('say.load', { server: load.server });
  const used = [...table('object').values()].some((object) => object.resource === 'deployments') || [...table('pod').values()].some((pod) => pod.namespace === 'default');
  return t(paused ? 'say.paused' : used ? 'say.quiet' : 'say.ready');
}
