/** Many applications as a map: who asks whom, and who names whom. Pure functions. */
import { box } from '../../pictures/figure/make';
import { serviceAddress, serviceName, standingText, toneOf, troubleText } from '../../pictures/services/services';
import { groupBy } from '../../model/groupBy';
import type { AppRecord, AvailabilityRecord, Box, NeedsRecord, TrafficRecord } from '../../wire';
import { applicationOf, paintAt } from '../overview/workers/pods';
import { type Application, concerns, type Deployed, leadsTo, podsOf, type Selection } from './applications';
import { idOf, livePodBox, objectBox, shortened } from './boxes';

export interface Road {
  source: string;
  target: string;
  /** Of the requests that were seen; 0: the source only names the target. */
  count: number;
  /** What it leads to is down, or fails because of another. */
  isBroken: boolean;
}

export interface ApplicationMap {
  places: Box[];
  roads: Road[];
  /** The colour of each place that is an application, as CSS properties. */
  paints: Record<string, string>;
}

export interface Relations {
  needs: readonly NeedsRecord[];
  services: ReadonlyMap<string, AvailabilityRecord>;
  traffic: readonly TrafficRecord[];
  /** The applications in the order of their colours. */
  colours: readonly string[];
}

const MOST_PLACES = 60;
const MOST_ROADS = 240;
const MOST_LETTERS = 22;
const WORST_FIRST = ['down', 'failing', 'partly', 'up'];

const keyOf = ({ namespace, name }: AppRecord) => `${namespace}/${name}`;

/** An application without Pods stays behind the Service of its name. */
export const isBehind = (service: AppRecord, application: Application): boolean =>
  concerns(service, application) ||
  (podsOf(application).length === 0 && keyOf(service) === `${application.namespace}/${application.name}`);

/** A Service is drawn as the applications behind it, or as a junction if there is none. Null: there is too much. */
export function mapOf(
  { applicationAt }: Deployed,
  { applications, others }: Selection,
  { needs, services, traffic, colours }: Relations,
): ApplicationMap | null {
  if (applications.length > MOST_PLACES) return null;
  const listed = others.filter(({ role }) => role === 'service');
  const behind = new Map(
    listed.map((service) => [keyOf(service), applications.filter((each) => isBehind(service, each))]),
  );
  const missing = [...services.values()].filter(({ service, is_missing }) => is_missing && !behind.has(service));
  for (const { service } of missing) behind.set(service, []);
  const targetsOf = (key: string) =>
    behind.get(key)?.length ? behind.get(key)!.map((each) => each.key) : behind.has(key) ? [serviceAddress(key)] : [];
  const chosen = new Set(applications);
  const partyOf = (address: string) =>
    chosen.has(applicationAt.get(address)!)
      ? applicationAt.get(address)!.key
      : address.startsWith('host:')
        ? address
        : '';
  const ingresses = others.filter(({ role }) => role === 'ingress');
  const toService = (source: string, key: string, count: number) =>
    targetsOf(key).map((target) => ({ source, target, count, isBroken: isDown(services.get(`availability/${key}`)) }));
  const found = [
    ...needs.flatMap(({ namespace, pods, services: named }) => {
      const source = applications.find(
        (each) => each.namespace === namespace && podsOf(each).some(({ owner, uid }) => (owner ?? uid) === pods),
      );
      return source ? named.flatMap((key) => toService(source.key, key, 0)) : [];
    }),
    ...ingresses.flatMap((ingress) =>
      listed
        .filter((service) => leadsTo(ingress, service))
        .flatMap((service) => toService(idOf(ingress), keyOf(service), 0)),
    ),
    ...traffic
      .filter(({ protocol }) => protocol === 'traffic')
      .flatMap(({ client, service, server, count }) =>
        service
          ? toService(partyOf(client), service, count)
          : [{ source: partyOf(client), target: partyOf(server), count, isBroken: false }],
      ),
  ].filter(({ source, target }) => source && target && source !== target);
  const roads = [...groupBy(found, ({ source, target }) => `${source} ${target}`).values()].map((same) => ({
    ...same[0]!,
    count: same.reduce((sum, { count }) => sum + count, 0),
    isBroken: same.some(({ isBroken }) => isBroken),
  }));
  const ends = new Set(roads.flatMap(({ source, target }) => [source, target]));
  const standingOf = (keys: string[]) =>
    keys
      .flatMap((key) => services.get(`availability/${key}`) ?? [])
      .sort((a, b) => WORST_FIRST.indexOf(a.state) - WORST_FIRST.indexOf(b.state))[0];
  const places = [
    ...[...ends]
      .filter((id) => id.startsWith('host:'))
      .map((id) =>
        box(id, shortened(id.slice('host:'.length), MOST_LETTERS), {
          symbol: 'node',
          round: true,
          tone: 'pink',
          address: id,
        }),
      ),
    ...ingresses.map((ingress) =>
      objectBox(ingress, { title: shortened(ingress.name, MOST_LETTERS - 3), symbol: 'globe' }),
    ),
    ...applications.flatMap((each) =>
      placeOf(each, standingOf([...behind].filter(([, all]) => all.includes(each)).map(([key]) => key))),
    ),
    ...listed
      .filter((each) => behind.get(keyOf(each))!.length === 0)
      .map((each) => ({
        ...objectBox(each, { title: shortened(each.name, MOST_LETTERS - 3), round: true }),
        ...troubleOf(standingOf([keyOf(each)])),
      })),
    ...missing.map(missingPlace).filter(({ id }) => ends.has(id)),
  ].map((place) => ({ ...place, kind: place.state ? '' : place.kind }));
  const ids = new Set(places.map(({ id }) => id));
  const drawn = roads.filter(({ source, target }) => ids.has(source) && ids.has(target));
  const paints = Object.fromEntries(applications.map((each) => [each.key, paintOf(each, colours)]));
  return drawn.length <= MOST_ROADS && places.length <= MOST_PLACES ? { places, roads: drawn, paints } : null;
}

function paintOf(application: Application, colours: readonly string[]): string {
  const [pod] = podsOf(application);
  return paintAt(colours.indexOf(pod ? applicationOf(pod) : `${application.namespace}/${application.name}`));
}

const isDown = (service: AvailabilityRecord | undefined) => service !== undefined && toneOf(service) === 'bad';

function troubleOf(service: AvailabilityRecord | undefined): Partial<Box> {
  if (!service || service.state === 'up') return {};
  return { tone: toneOf(service), state: service.is_missing ? standingText(service) : troubleText(service) };
}

function missingPlace(record: AvailabilityRecord): Box {
  const address = serviceAddress(record.service);
  return box(address, serviceName(record.service, MOST_LETTERS - 3), { address, round: true, ...troubleOf(record) });
}

/** If its Service is not up, that is its state. */
function placeOf(application: Application, service: AvailabilityRecord | undefined): Box[] {
  const [{ top, name, key }, [pod]] = [application, podsOf(application)];
  const drawn = top ? objectBox(top) : pod && livePodBox(pod);
  return drawn ? [{ ...drawn, id: key, title: shortened(name, MOST_LETTERS), lines: [], ...troubleOf(service) }] : [];
}
