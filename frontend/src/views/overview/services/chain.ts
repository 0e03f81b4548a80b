/** The row of Services below the workers. Pure functions. */
import { box } from '../../../pictures/figure/make';
import {
  inCallOrder,
  isOwn,
  nameAmong,
  serviceAddress,
  serviceName,
  standingText,
  toneOf,
} from '../../../pictures/services/services';
import { t } from '../../../text/index.svelte';
import type { AvailabilityRecord, Box, PodRecord, TrafficRecord } from '../../../wire';
import { applicationOf } from '../workers/pods';

export interface Link {
  box: Box;
  /** The Service that it is; "": the clients, which may be an `application`. */
  service: string;
  application: string;
  /** Its state in fewer words. */
  brief: string;
  /** Whether the one before it calls it. */
  isCalled: boolean;
}

const NO_SERVICE = { service: '', application: '', brief: '', isCalled: false };

/** The users' Services in the order of their calls. `known`: the calls seen earlier, which count although their Pods are gone. */
export function inSteadyOrder(
  records: readonly AvailabilityRecord[],
  known: ReadonlyMap<string, readonly string[]>,
): AvailabilityRecord[] {
  const own = records.filter(({ service }) => isOwn(service));
  const exists = new Set(own.map(({ service }) => service));
  const calling = own.map((each) => ({
    ...each,
    needs: [...new Set([...(known.get(each.service) ?? []), ...each.needs])].filter((need) => exists.has(need)),
  }));
  // A further Service for the same Pods repeats their calls. As long as nobody calls it, it stays out of the chain.
  const repeats = ({ service, needs, created_ns }: AvailabilityRecord) =>
    !calling.some((other) => other.needs.includes(service)) &&
    calling.some((other) => other.created_ns < created_ns && other.needs.join() === needs.join());
  return inCallOrder(calling.map((each) => (repeats(each) ? { ...each, needs: [] } : each)));
}

function briefOf({ state, because, is_missing, is_starting, working, endpoints }: AvailabilityRecord): string {
  if (is_missing) return t('service.missing.brief');
  if (because) return t('service.needs', { name: serviceName(because) });
  return state === 'down' && !is_starting
    ? t('service.down')
    : t('service.working', { healthy: working, count: endpoints });
}

/** Calls are drawn only if all of them lead to the next Service. */
export function chainOf(services: readonly AvailabilityRecord[], hasClients: boolean): Link[] {
  const isChain = services.every(({ needs }, at) => needs.every((need) => need === services[at + 1]?.service));
  return services.map((record, at) => {
    const { service } = record;
    const fields = { state: standingText(record), tone: toneOf(record), address: serviceAddress(service) };
    return {
      box: box(`service ${service}`, nameAmong(service, services), fields),
      service,
      application: '',
      brief: briefOf(record),
      isCalled: at === 0 ? hasClients : isChain && services[at - 1]!.needs.includes(service),
    };
  });
}

/** If not all have a place, the last one counts the rest, and leads to the one of them that is worst off. */
export function atMost(links: readonly Link[], places: number): readonly Link[] {
  if (links.length <= places) return links;
  const rest = links.slice(places - 1).map((each) => each.box);
  const worst = rest.find(({ tone }) => tone === 'bad') ?? rest.find(({ tone }) => tone === 'wait');
  const brief = t('overview.others', { count: rest.length });
  const title = worst ? `${worst.title as string} +${rest.length - 1}` : brief;
  return [
    ...links.slice(0, places - 1),
    { ...NO_SERVICE, brief, box: box('services', title, { tone: worst?.tone ?? 'ok', address: worst?.address ?? '' }) },
  ];
}

/** The applications and machines that have asked a Service, if any have. */
export function clientsLink(
  service: string,
  traffic: readonly TrafficRecord[],
  pods: ReadonlyMap<string, PodRecord>,
): Link | undefined {
  const [first, second] = new Set(
    traffic
      .filter((way) => way.service === service)
      .flatMap(({ client }) => {
        const pod = pods.get(client.replace(':', '/'));
        return pod ? [applicationOf(pod)] : client.startsWith('pod:') ? [] : [client.replace(/^host:/, '')];
      }),
  );
  if (!first) return undefined;
  return {
    ...NO_SERVICE,
    application: second ? '' : first,
    box: box('clients', second ? t('service.clients') : serviceName(first)),
  };
}
