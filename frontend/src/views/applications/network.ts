/** Applications with their Services, from the clients at the left to the Pods at the right. Pure functions. */
import { arrow, box, line, REMOVED } from '../../pictures/figure/make';
import { groupBy } from '../../model/groupBy';
import { localize, t } from '../../text/index.svelte';
import { serviceAddress } from '../../pictures/services/services';
import type { AppRecord, Arrow, Border, Box, Graph, TrafficRecord } from '../../wire';
import { type Application, concerns, type Deployed, isTied, leadsTo, namedOnly, podAddress, podsOf, type Selection } from './applications';
import { idOf, ingressBox, objectBox, policyBorder, serviceBox, shortened } from './boxes';
import { lastGroups, ownerBorder, placesOf, podBoxesOf, storageOf } from './owners';
import { requestArrows } from './requests';

const MOST_IN_COLUMN = 5;
const MOST_STRANGERS = 4;
const NO_CONTROLLER = 'no controller';

interface Drawing {
  marks: readonly string[];
  policies: readonly AppRecord[];
  /** The box of each Pod, and the border of the policies around it, by the Pod's address. */
  places: Map<string, string>;
  fences: Map<string, string>;
}

const unique = <T>(items: readonly T[]): T[] => [...new Set(items)];
const balancerBox = (ip: string, address = '') => box(`balancer:${ip}`, ip, { kind: t('apps.balancer'), tone: 'blue', address });

function nodeBox(entry: string): Box {
  const [name = '', port] = entry.split(':');
  return box(`entry:${entry}`, shortened(name), { kind: t('apps.node'), address: `host:${name}`, lines: port ? [line(`:${port}`, { mono: true })] : [] });
}

/** A machine, an address, or a Pod of which nothing is known any more. */
function strangerBox(party: string): Box {
  if (party.startsWith('pod:')) return box(party, 'Pod', { state: t('apps.deleted'), tone: 'bad', ...REMOVED });
  return party.startsWith('host:') ? box(party, shortened(party.slice(5)), { address: party }) : box(party, party, { tone: 'unknown' });
}

/** `marks`: with requests on the screen, only marked Services are drawn although no request went through them.
 * `isLow`: an Ingress lists its rules, and the Services behind it stand under its controller. */
export function networkGraph(deployed: Deployed, selection: Selection, traffic: readonly TrafficRecord[], marks: readonly string[], isLow = false): Graph {
  const applicationsAt = (parties: string[]) => unique(parties.flatMap((party) => deployed.applicationAt.get(party) ?? []));
  const [callers, called] = [applicationsAt(traffic.map(({ client }) => client)), applicationsAt(traffic.map(({ server }) => server))];
  const applications = unique([...selection.applications, ...[...callers, ...called].filter((each) => !selection.applications.includes(each)).slice(-MOST_STRANGERS)]);
  // How a request for a virtual host reached its proxy is left out: the proxy's choice is the subject.
  const isDirect = (way: TrafficRecord) => way.protocol === 'traffic' && way.asked !== '' && !marks.includes(serviceAddress(way.service));
  const used = traffic.filter((way) => !isDirect(way)).map(({ service }) => serviceAddress(service));
  const isWanted = (other: AppRecord) => traffic.length === 0 || marks.length === 0 || other.gone_ns !== null || marks.includes(other.address);
  const services = deployed.others.filter((other) => other.role === 'service' && (used.includes(other.address) || (selection.others.includes(other) && isWanted(other))));
  const ingresses = selection.others.filter((other) => other.role === 'ingress' && isWanted(other));

  const serves = (each: Application) => called.includes(each) || services.some((service) => concerns(service, each));
  const callsOthers = (each: Application) => traffic.some(({ client, server }) => deployed.applicationAt.get(client) === each && deployed.applicationAt.get(server) !== each);
  const policies = deployed.others.filter(({ role, gone_ns }) => role === 'policy' && gone_ns === null);
  // A Pod that has left its owner stays beside the others.
  const isStray = ({ name }: Application) => applications.some(({ top }) => top && name.startsWith(`${top.name}-`));
  const clients = applications.filter((each) => !serves(each) && (callers.includes(each) || (each.top === null && services.length > 0 && !isStray(each))));
  const proxies = applications.filter((each) => serves(each) && (callsOthers(each) || traffic.some((way) => isDirect(way) && way.service !== '' && deployed.applicationAt.get(way.server) === each)));
  const servers = applications.filter((each) => !clients.includes(each) && !proxies.includes(each));
  const isInFront = (service: AppRecord) => proxies.some((each) => concerns(service, each));
  const rank = (service: AppRecord) => servers.findIndex((each) => concerns(service, each));

  const drawing: Drawing = { marks, policies, places: new Map(), fences: new Map() };
  const clientColumn = podColumn('clients', clients, { ...drawing, policies: policies.filter(({ reaches }) => reaches !== null) });
  const [proxyColumn, serverColumn] = [podColumn('proxies', proxies, drawing), podColumn('servers', servers, drawing)];
  const strangers = (parties: string[]) => unique(parties).filter((party) => party && !drawing.places.has(party) && !deployed.applicationAt.has(party)).slice(-MOST_STRANGERS).map(strangerBox);
  const outsiders = strangers(traffic.map(({ client }) => client));
  const unselected = selection.others.filter(({ role, pods, gone_ns }) => role === 'policy' && pods.length === 0 && gone_ns === null);
  const absent = ingresses.flatMap(({ namespace, routes }) => routes.map(({ service }) => namedOnly('service', namespace, 'Service', service, serviceAddress(`${namespace}/${service}`))))
    .filter(({ address }, index, all) => !deployed.others.some((other) => other.address === address) && all.findIndex((each) => each.address === address) === index);
  const hasArrows = (ingress: AppRecord) => [...services, ...absent].some((service) => leadsTo(ingress, service));
  const unserved = ingresses.filter((each) => marks.includes(each.address) && hasArrows(each) && !each.outside && each.gone_ns === null);
  const balanced = services.filter(({ outside }) => outside);
  const entered = traffic.filter((way) => !isDirect(way));
  const storage = storageOf(selection.others, applications.flatMap(podsOf), drawing.places);
  const isFolded = isLow && ingresses.length > 0;
  const backs = [
    ...services.filter((each) => !isInFront(each)).sort((a, b) => rank(a) - rank(b)).map(serviceBox),
    ...absent.map((each) => objectBox(each, { round: true, missing: true, tone: 'bad', state: t('apps.absent'), address: '' })),
  ];

  const columns = [
    [...outsiders, ...clientColumn, ...(isFolded ? ingresses.map((each) => ingressBox(each, true)) : [])],
    unique([...balanced.map(({ outside }) => outside), ...entered.map(({ balancer }) => balancer)]).filter(Boolean).map((ip) => balancerBox(ip, balanced.find(({ outside }) => outside === ip)?.address)),
    unique(entered.map(({ node }) => node)).filter(Boolean).sort().slice(0, MOST_IN_COLUMN).map(nodeBox),
    services.filter(isInFront).map(serviceBox),
    isFolded ? [...proxyColumn, ...backs] : [...ingresses.filter((each) => !hasArrows(each)).map((each) => ingressBox(each, true)), ...proxyColumn],
    isFolded ? [] : [...(unserved.length > 0 ? [box(NO_CONTROLLER, t('apps.controller'), { symbol: 'gear', missing: true, tone: 'unknown' })] : []), ...ingresses.filter(hasArrows).map((each) => ingressBox(each, false))],
    isFolded ? [] : backs,
    [
      ...serverColumn,
      ...selection.others.filter(({ role, gone_ns }) => role === 'policy' && gone_ns !== null).map((policy) => objectBox(policy)),
      ...strangers(traffic.map(({ server }) => server)).filter(({ id }) => !outsiders.some((each) => each.id === id)),
      ...unselected.map((policy) => policyBorder(idOf(policy), [policy], [box(`${policy.id} none`, t('apps.noPods'), { missing: true, tone: 'unknown' })])),
    ],
    ...storage.columns,
  ];

  const placeOf = (party: string) => drawing.places.get(party) ?? party;
  const requests = requestArrows(traffic.filter(({ ended }) => ended !== 'egress'), (way) => {
    const between = isDirect(way) ? [] : [way.balancer && `balancer:${way.balancer}`, way.node && `entry:${way.node}`, way.service && serviceAddress(way.service)];
    return [placeOf(way.client), ...between, (way.ended === 'ingress' && drawing.fences.get(way.server)) || placeOf(way.server)].filter(Boolean);
  });
  const isBusy = (source: string, target?: string) => requests.some((each) => (target === undefined ? each.target === source : each.source === source && each.target === target));
  const relations: Arrow[] = [
    ...services.flatMap((service) => unique(service.endpoints.map((uid) => placeOf(`pod:${uid}`))).filter((pod) => !isBusy(idOf(service), pod) && !isBusy(idOf(service), drawing.fences.get(pod) ?? ''))
      .map((pod) => arrow(idOf(service), pod, isBusy(idOf(service)) ? { faint: true, head: false } : { tone: 'pink' }))),
    ...balanced.filter((service) => !isBusy(`balancer:${service.outside}`)).map((service) => arrow(`balancer:${service.outside}`, idOf(service), { tone: 'blue' })),
    ...unserved.slice(0, 1).map((ingress) => arrow(NO_CONTROLLER, idOf(ingress), { tone: 'wait', refused: true })),
    ...(isFolded ? [] : ingresses).flatMap((ingress) => ingress.routes.map(({ service, rule }) => arrow(idOf(ingress), serviceAddress(`${ingress.namespace}/${service}`), { label: rule, tone: 'blue', dashed: !ingress.outside }))),
  ];
  // A request that a policy keeps in never leaves its Pod.
  const kept = groupBy(traffic.filter(({ ended }) => ended === 'egress'), ({ client }) => placeOf(client));
  const withRefusals = (item: Box | Border): Box | Border => (item.type === 'border'
    ? { ...item, items: item.items.map(withRefusals) }
    : { ...item, lines: [...item.lines, ...unique((kept.get(item.id) ?? []).map(({ result }) => localize(result))).slice(-2).map((reason) => line(reason, { tone: 'bad' }))] });
  return { form: 'graph', columns: columns.map((column) => column.map(withRefusals)), arrows: [...requests, ...relations, ...storage.arrows] };
}

/** Pods inside their owners, inside the policies that select them. */
function podColumn(name: string, applications: readonly Application[], { marks, policies, places, fences }: Drawing): (Box | Border)[] {
  const boxes = podBoxesOf(applications.flatMap(lastGroups), MOST_IN_COLUMN, marks.some((mark) => mark.startsWith('host:')));
  for (const [pod, place] of placesOf(boxes)) places.set(pod, place);
  const parts = applications.flatMap((application) => {
    const { top } = application;
    const groups = lastGroups(application).filter((group) => boxes.get(group)!.length > 0);
    const items = groups.flatMap((group): Border['items'] => (groups.length > 1 && group.owner ? [ownerBorder(group.owner, boxes.get(group)!, {}, groups)] : boxes.get(group)!));
    const isSingle = top?.desired === 1 && top.actual === 1 && items.length === 1 && !marks.includes(top.address);
    const pods = podsOf(application);
    const around = policies.filter((policy) => pods.some((pod) => isTied(policy, pod)));
    const framed = top && !isSingle ? [ownerBorder(top, items, top.gone_ns === null && top.actual === top.desired && !marks.includes(top.address) ? { tone: 'plain', state: '' } : {})] : items;
    return framed.map((item) => ({ item, around, pods }));
  });
  return [...groupBy(parts, ({ around }) => around.map(({ id }) => id).join(' '))].flatMap(([key, same]) => {
    const items = same.map(({ item }) => item);
    if (!key) return items;
    for (const pod of same.flatMap(({ pods }) => pods)) fences.set(podAddress(pod), `${name} ${key}`);
    return [policyBorder(`${name} ${key}`, same[0]!.around, items)];
  });
}
