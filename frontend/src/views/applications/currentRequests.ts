/** Chooses the requests that show what happens now, and leaves out those that are out of date. Pure functions. */
import { groupBy } from '../../model/groupBy';
import { serviceAddress } from '../../pictures/services/services';
import type { AppRecord, AvailabilityRecord, PodRecord, TrafficRecord } from '../../wire';
import { isRefused, podAddress } from './applications';

interface Cluster {
  records: ReadonlyMap<string, AppRecord>;
  pods: readonly PodRecord[];
  services: ReadonlyMap<string, AvailabilityRecord>;
}

interface Times {
  /** A client that has sent nothing since then has no arrows. */
  sinceNs: number;
  /** Otherwise its arrows lead to the Pods that it has reached since then. */
  spreadNs: number;
  /** Requests are counted from then on. */
  countedNs: number;
}

const routeOf = ({ protocol, client, balancer, node, service, server }: TrafficRecord) =>
  JSON.stringify([protocol, client, balancer, node, service || server]);
const outcomeOf = ({ server, asked, ended, result }: TrafficRecord) => JSON.stringify([server, asked, ended, result]);

/** Adds up the records of different flows. The newest comes last. */
function summed(ways: readonly TrafficRecord[]): TrafficRecord[] {
  const sums = [...groupBy(ways, outcomeOf).values()].map((same) =>
    same.reduce((sum, way) => ({
      ...sum,
      count: sum.count + way.count,
      first_ns: Math.min(sum.first_ns, way.first_ns),
      last_ns: Math.max(sum.last_ns, way.last_ns),
    })),
  );
  return sums.sort((a, b) => a.last_ns - b.last_ns);
}

/** Whether a later request on the same route shows that an earlier result no longer holds. */
function replaces(later: TrafficRecord, earlier: TrafficRecord, isUp: boolean): boolean {
  // A refused connection never gets to ask for a name or a path, so it concerns all of them.
  if (later.asked !== earlier.asked && !isRefused(later) && !isRefused(earlier)) return false;
  if (later.server === earlier.server || !later.server || !earlier.server) return true;
  if (later.ended === 'ingress' || later.ended === 'egress') return later.ended !== earlier.ended;
  return isUp && later.ended === 'ok' && isRefused(earlier);
}

/** One result for each client and each Pod that receives its requests: the latest. */
export function currentRequests(
  traffic: readonly TrafficRecord[],
  { records, pods, services }: Cluster,
  { sinceNs, spreadNs, countedNs }: Times,
): TrafficRecord[] {
  const objects = new Map([...records.values()].map((record) => [record.address, record]));
  const existing = new Set(pods.map(podAddress));
  const counted = traffic.filter(({ last_ns }) => last_ns >= countedNs);
  const failed = counted.filter(({ ended }) => ended !== 'ok');
  const failures = groupBy(failed, ({ client }) => client);

  return [...groupBy(counted, routeOf).values()].map(summed).flatMap((ways) => {
    const latest = ways.at(-1)!;
    const service = objects.get(serviceAddress(latest.service));
    if (latest.last_ns < Math.max(sinceNs, service?.gone_ns ?? 0)) return [];
    const { state, is_unreachable } = services.get(`availability/${latest.service}`) ?? {};
    // A Service with a working Pod may still answer this client, for example one that needs no DNS.
    const hasStopped = ({ client, last_ns }: TrafficRecord) =>
      (state === 'down' && !is_unreachable) ||
      ((state === 'down' || state === 'failing') && !!failures.get(client)?.some((each) => each.last_ns > last_ns));
    // The record lists only the first endpoints of a large Service.
    const hasLeft = (pod: string) =>
      service !== undefined && service.actual <= service.endpoints.length && !service.endpoints.includes(pod.slice(4));

    return ways.flatMap((way, at) => {
      const isOver = way.last_ns < spreadNs || ways.slice(at + 1).some((each) => replaces(each, way, state === 'up'));
      if (isOver || (way.ended === 'ok' && hasStopped(way))) return [];
      if (!way.server.startsWith('pod:')) return [way];
      if (existing.has(way.server)) return way === latest || !hasLeft(way.server) ? [way] : [];
      // A node's old rules can still lead to a deleted Pod. Such a request fails at the Service.
      const failsNow = way === latest && isRefused(way) && way.last_ns >= (objects.get(way.server)?.gone_ns ?? 0);
      return failsNow && way.service ? [{ ...way, server: '' }] : [];
    });
  });
}
