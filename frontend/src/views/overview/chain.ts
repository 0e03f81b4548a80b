/** The row of Services below the workers: a chain of calls, or chips if it is none. Pure functions. */
import { box, line } from '../../pictures/figure/make';
import { nameAmong, serviceAddress, serviceName, standingText, toneOf } from '../../pictures/services/services';
import { shortPodName } from '../../pictures/stage/pods';
import { middled } from '../../parts/ends';
import { t } from '../../text/index.svelte';
import type { AvailabilityRecord, Box, Line, PodRecord, TrafficRecord } from '../../wire';

export interface Link {
  box: Box;
  /** The Service that it is; "": the clients. */
  service: string;
  /** Whether the one before it calls it. */
  isCalled: boolean;
}

export interface Chain {
  links: Link[];
  chips: Line[];
}

const MOST_LINKS = 4;
const MOST_NARROW = 3;
const MOST_CHIPS = 16;

/** `services`: in the order of their calls. `clients`: the names of those that ask the first. */
export function chainOf(services: readonly AvailabilityRecord[], clients: readonly string[], isNarrow: boolean): Chain {
  const keys = services.map(({ service }) => service);
  const isChain = services.every(({ needs }, at) =>
    needs.every((need) => need === keys[at + 1] || !keys.includes(need)),
  );
  if (!isChain || services.length > (isNarrow ? MOST_NARROW : MOST_LINKS))
    return { links: [], chips: chipsOf(services, isNarrow ? MOST_LINKS : MOST_CHIPS) };
  const hasClients = clients.length > 0 && !isNarrow && services.length < MOST_LINKS;
  const links = services.map((record, at) => {
    const [{ service }, name] = [record, serviceName(record.service, isNarrow ? 9 : 16)];
    const state = isNarrow ? `${record.working}/${record.endpoints}` : standingText(record);
    const drawn = box(`service ${service}`, isNarrow ? name : t('service.title', { name }), {
      round: true,
      state,
      tone: toneOf(record),
      address: serviceAddress(service),
    });
    return { box: drawn, service, isCalled: at === 0 ? hasClients : services[at - 1]!.needs.includes(service) };
  });
  const title = clients.length === 1 ? middled(clients[0]!, 16) : t('service.clients');
  return {
    links: hasClients
      ? [
          { box: box('clients', title, { round: true, tone: 'pink', symbol: 'person' }), service: '', isCalled: false },
          ...links,
        ]
      : links,
    chips: [],
  };
}

/** If not all fit, those that are up are left out first. */
function chipsOf(services: readonly AvailabilityRecord[], most: number): Line[] {
  const worst = [...services].sort((a, b) => Number(a.state === 'up') - Number(b.state === 'up')).slice(0, most);
  const chips = services
    .filter((each) => worst.includes(each))
    .map((each) =>
      line(nameAmong(each.service, services), { tone: toneOf(each), address: serviceAddress(each.service) }),
    );
  return services.length > most ? [...chips, line(`+${services.length - most}`)] : chips;
}

/** The applications and machines that have asked a Service. */
export function clientsOf(
  service: string,
  traffic: Iterable<TrafficRecord>,
  pods: ReadonlyMap<string, PodRecord>,
): string[] {
  const names = [...traffic]
    .filter((way) => way.service === service)
    .flatMap(({ client }) => {
      const pod = pods.get(client.replace(':', '/'));
      return pod ? [shortPodName(pod).app] : client.startsWith('pod:') ? [] : [client.replace(/^host:/, '')];
    });
  return [...new Set(names)];
}
