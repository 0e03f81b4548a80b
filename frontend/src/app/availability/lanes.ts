/** The lanes of the timeline: when each Service was up, and when not. Pure functions. */
import { groupBy } from '../../model/groupBy';
import type { Window } from '../../model/timebar';
import { inCallOrder, isOwn, nameAmong, troubleText } from '../../pictures/services/services';
import { secondsText } from '../../text/format';
import { t } from '../../text/index.svelte';
import type { AvailabilityRecord, DowntimeRecord } from '../../wire';

export interface RunAvailability {
  services: readonly AvailabilityRecord[];
  downtimes: readonly DowntimeRecord[];
  endNs: number;
}

export interface Lane {
  service: string;
  name: string;
  fromNs: number;
  toNs: number;
  /** Those in the window, oldest first. */
  downtimes: DowntimeRecord[];
  /** It shows the run that this one has branched from. */
  isEarlier: boolean;
}

export const MOST_LANES = 60;
const SHORTEST_IN_STEP_NS = 1e9;
/** The share of a step's length that its lanes show of the time before it. */
const BEFORE_OUTAGE = 0.1;

/** The nodes follow a change of endpoints one after the other, within about a second. */
const isMomentary = ({ state, failed, from_ns, until_ns }: DowntimeRecord) =>
  state === 'partly' && failed === 0 && until_ns !== null && until_ns - from_ns < 1.1e9;

const hasTrouble = ({ downtimes }: Lane): boolean => downtimes.length > 0;
const urgency = (lane: Lane) =>
  Number(hasTrouble(lane)) +
  (lane.downtimes.at(-1)?.until_ns === null
    ? 1 + Number(lane.downtimes.at(-1)!.state === 'down' && !lane.downtimes.at(-1)!.is_starting)
    : 0);

/** A lane begins when its Service is first up, unless that is still to come. With more than `room`, those with trouble come first, and its cause before all. */
export function lanesOf(
  { services, downtimes, endNs }: RunAvailability,
  window: Window,
  room: number,
  isEarlier = false,
): Lane[] {
  const seen = downtimes
    .filter(({ until_ns, is_starting }) => until_ns === null || (!is_starting && until_ns >= window.fromNs))
    .filter((each) => !isMomentary(each))
    .sort((a, b) => a.from_ns - b.from_ns);
  const byService = groupBy(seen, ({ service }) => service);
  const reasons = new Set(seen.filter(({ service }) => isOwn(service)).map(({ because }) => because));
  const starts = groupBy(
    downtimes.filter(({ is_starting }) => is_starting),
    ({ service }) => service,
  );
  const own = inCallOrder(services);
  const lanes = [...own, ...services.filter((each) => reasons.has(each.service) && !own.includes(each))].map(
    ({ service, created_ns }) => ({
      service,
      name: nameAmong(service, own),
      fromNs: Math.max(created_ns, ...(starts.get(service) ?? []).map(({ until_ns }) => until_ns ?? endNs)),
      toNs: endNs,
      downtimes: byService.get(service) ?? [],
      isEarlier,
    }),
  );
  return (lanes.length > room ? lanes.sort((a, b) => urgency(b) - urgency(a)) : lanes).slice(0, MOST_LANES);
}

/** The lanes of the users' Services that had an outage from `fromNs` on, and a window that has all of these outages. Null: there was none. */
export function outagesOfStep(
  run: RunAvailability,
  fromNs: number,
  most: number,
): { lanes: Lane[]; window: Window } | null {
  const counts = ({ service, is_starting, is_erring, from_ns, until_ns }: DowntimeRecord) =>
    isOwn(service) &&
    !is_starting &&
    !is_erring &&
    (until_ns === null || until_ns > fromNs) &&
    (until_ns ?? run.endNs) - from_ns >= SHORTEST_IN_STEP_NS;
  const downtimes = run.downtimes.filter(counts);
  const beginNs = Math.min(fromNs, ...downtimes.map(({ from_ns }) => from_ns));
  const window = { fromNs: beginNs - (run.endNs - beginNs) * BEFORE_OUTAGE, toNs: run.endNs };
  const lanes = lanesOf({ ...run, downtimes }, window, most)
    .filter(hasTrouble)
    .slice(0, most);
  return lanes.length > 0 ? { lanes, window } : null;
}

/** From the longest to the shortest. */
export function wordingsOf({ toNs }: Lane, downtime: DowntimeRecord): string[] {
  const time = secondsText((downtime.until_ns ?? toNs) - downtime.from_ns);
  const both = `${troubleText(downtime)} · ${time}`;
  return [...(downtime.failed > 0 ? [`${both} · ${t('service.failed', { count: downtime.failed })}`] : []), both, time];
}

/** All lanes as one, whose downtimes do not overlap. It counts no requests: one can fail at several Services. */
export function summaryOf(lanes: readonly Lane[]): Lane | undefined {
  const all = lanes.flatMap(({ downtimes }) => downtimes);
  const weight = ({ state, is_starting }: DowntimeRecord) => (is_starting ? 0 : state === 'partly' ? 1 : 2);
  const worstFirst = all.toSorted((a, b) => weight(b) - weight(a));
  const instants = [...new Set(all.flatMap(({ from_ns, until_ns }) => [from_ns, until_ns ?? from_ns]))].sort(
    (a, b) => a - b,
  );
  const downtimes: DowntimeRecord[] = [];
  instants.forEach((ns, at) => {
    const worst = worstFirst.find(({ from_ns, until_ns }) => from_ns <= ns && ns < (until_ns ?? Infinity));
    const [last, until_ns] = [downtimes.at(-1), instants[at + 1] ?? null];
    if (!worst) return;
    if (last?.until_ns === ns && weight(last) === weight(worst)) last.until_ns = until_ns;
    else downtimes.push({ ...worst, id: String(ns), because: '', failed: 0, from_ns: ns, until_ns });
  });
  return lanes[0] && { ...lanes[0], fromNs: Math.min(...lanes.map(({ fromNs }) => fromNs)), downtimes };
}

/** The downtime at an instant, or else the nearest one within `nearNs`. */
export function downtimeAt({ downtimes, toNs }: Lane, ns: number, nearNs: number): DowntimeRecord | undefined {
  const distance = ({ from_ns, until_ns }: DowntimeRecord) => Math.max(0, from_ns - ns, ns - (until_ns ?? toNs));
  return downtimes.filter((each) => distance(each) <= nearNs).sort((a, b) => distance(a) - distance(b))[0];
}
