/** The users' Services in the order of their calls, and their states in words. Pure functions. */
import { middled } from '../../parts/ends';
import { ADDON_NAMESPACES } from '../../parts/namespaces';
import { t } from '../../text/index.svelte';
import type { AvailabilityRecord, DowntimeRecord } from '../../wire';
import type { Tone } from '../figure/tones';

type Standing = Pick<DowntimeRecord, 'state' | 'because' | 'is_starting'> & {
  is_erring?: boolean;
  is_assumed?: boolean;
};

const MOST_LETTERS = 22;

export const serviceAddress = (key: string): string => `object:object/services/${key}`;
export const serviceName = (key: string, most = MOST_LETTERS): string => middled(key.slice(key.indexOf('/') + 1), most);
export const isOwn = (key: string): boolean => !ADDON_NAMESPACES.test(key.slice(0, key.indexOf('/')));

/** With its namespace, if another Service has the same name. */
export function nameAmong(key: string, services: readonly AvailabilityRecord[]): string {
  const name = key.slice(key.indexOf('/'));
  return services.some(({ service }) => service !== key && service.endsWith(name))
    ? middled(key, MOST_LETTERS)
    : serviceName(key);
}

/** A Service comes before those that it needs. One of an add-on is among them while it is the reason of another's trouble. */
export function inCallOrder(records: Iterable<AvailabilityRecord>): AvailabilityRecord[] {
  const all = [...records].sort((a, b) => a.created_ns - b.created_ns || a.service.localeCompare(b.service));
  const reasons = new Set(all.filter(({ service }) => isOwn(service)).map(({ because }) => because));
  const left = new Map(
    all.filter(({ service }) => isOwn(service) || reasons.has(service)).map((each) => [each.service, each]),
  );
  const ordered: AvailabilityRecord[] = [];
  const add = (key: string) => {
    const record = left.get(key);
    if (!record) return;
    left.delete(key);
    for (const need of record.needs.toReversed()) add(need);
    ordered.push(record);
  };
  for (const { service } of all.filter(({ service }) => !isOwn(service))) add(service);
  for (const { service } of all.toReversed()) add(service);
  return ordered.reverse();
}

/** How many requests have failed since a Service was last up, whatever states it has had. */
export function failedSinceUp(downtimes: readonly DowntimeRecord[]): number {
  let sinceNs: number | null = null;
  let count = 0;
  for (const each of downtimes.toSorted((a, b) => b.from_ns - a.from_ns))
    if (each.until_ns === sinceNs) [sinceNs, count] = [each.from_ns, count + each.failed];
  return count;
}

export function toneOf({ state, is_starting }: Standing): Tone {
  return state === 'up' ? 'ok' : state === 'partly' || is_starting ? 'wait' : 'bad';
}

const labelled = (state: string, { is_assumed }: Standing) => (is_assumed ? t('service.assumed', { state }) : state);

/** "down", "fails because of cart". */
export function troubleText(standing: Standing): string {
  const { state, because, is_starting, is_erring } = standing;
  if (is_erring) return t('service.erring');
  const own = state === 'partly' ? 'service.partly' : is_starting ? 'service.starting' : 'service.down';
  const other = state === 'partly' ? 'service.partlyBecause' : is_starting ? 'service.waitsFor' : 'service.failing';
  return labelled(t(because ? other : own, { name: serviceName(because) }), standing);
}

/** "2 of 3", "2 of 2, but needs cart". */
export function standingText(record: AvailabilityRecord): string {
  const { state, because, working, endpoints, is_starting, is_unreachable } = record;
  if (record.is_missing) return t('service.missing');
  const down = is_starting ? 'service.starting' : is_unreachable ? 'service.unreachable' : 'service.noPod';
  const isUnexplained = state === 'partly' && working === endpoints;
  const up = because ? 'service.butNeeds' : isUnexplained ? 'service.someFail' : 'service.working';
  const args = { healthy: working, count: endpoints, name: serviceName(because) };
  return labelled(t(state === 'down' ? down : up, args), record);
}
