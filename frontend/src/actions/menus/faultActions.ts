/** The faults that a subject can get at the instant on the screen, and the repairs of those that it has. */
import type { IconName } from '../../parts/icons';
import { amountOf, definitions } from '../../state/definitions.svelte';
import type { Subject } from '../../state/menu.svelte';
import { store } from '../../state/store.svelte';
import { fillWords, t, type TextArgs } from '../../text/index.svelte';
import type { ComponentRecord, FaultDefinition, FaultRequest, HostRecord, PodRecord } from '../../wire';
import { activeAt, activeFaults } from '../faults/active';
import { isMomentary, watchText } from '../faults/requests';
import type { Action } from './action';

type Where = Omit<FaultRequest, 'fault'>;

/** These faults, and all repairs, are offered without a submenu. */
const USUAL = [
  'crash-container',
  'crash-process',
  'hang-process',
  'crash-host',
  'shutdown-host',
  'partition',
  'crash-zone',
  'isolate-zone',
];
/** The actions of a host that its components offer too. */
const HOST_POWER = ['crash-host', 'restart-host'];

export function faultsFor(subject: Subject, hasGpu = false): Action[] {
  switch (subject.kind) {
    case 'component':
      return forComponent(store.table('component').get(subject.id));
    case 'host':
      return forHost(store.table('host').get(`host/${subject.id}`)).filter(({ id }) => hasGpu || id !== 'break-gpu');
    case 'pod':
      return forPod(store.table('pod').get(`pod/${subject.id}`));
    case 'zone':
      return forZone(subject.id);
    case 'cluster':
      return forCluster();
    case 'link':
      return forLink(subject.id).map(placed('fault'));
    case 'message':
      return forMessage(subject.id).map(placed('fault'));
    default:
      return [];
  }
}

const placed =
  (place: Action['place']) =>
  (action: Action): Action => ({ ...action, place });
const naming =
  (name: string) =>
  (action: Action): Action => ({ ...action, id: `${action.id}-${name}`, label: `${action.label}: ${name}` });

function faultAction({ name, action, icon, undo }: FaultDefinition, where: Where, args: TextArgs = {}): Action {
  const request = { ...where, fault: name };
  return {
    id: name,
    label: fillWords(action, args),
    icon: icon as IconName,
    place: undo === null || USUAL.includes(name) ? 'fault' : 'more-faults',
    danger: undo !== null,
    need: undo === null ? 'repair' : 'faults',
    hint: watchText(request),
    faults: [request],
  };
}

/** What can be broken at a place, and what repairs it. Faults with an amount have a slider instead. */
function faultActions(targets: FaultDefinition['target'][], place: string, where: Where, runs: boolean): Action[] {
  const faults = definitions.faultsOf(targets);
  const broken = faults.filter((definition) => activeAt(definition.name, place));
  const repairs = definitions
    .repairsOf(targets)
    .filter(({ name, always }) => always || broken.some((each) => each.undo === name && !isMomentary(each.name)));
  const has = (component: string) => component === '' || store.table('component').has(`${place}/${component}`);
  const offered = faults.filter(
    (definition) => runs && !amountOf(definition) && !broken.includes(definition) && has(definition.needs),
  );
  const variants = offered.flatMap((definition) =>
    definition.variants.map((variant, i) => ({
      ...faultAction({ ...definition, action: variant.action }, { ...where, ...variant.arguments }),
      id: `${definition.name}-${i + 2}`,
    })),
  );
  return [
    ...offered.map((definition) => faultAction(definition, where)),
    ...variants,
    ...repairs.map((definition) => faultAction(definition, where)),
  ];
}

function forComponent(component: ComponentRecord | undefined): Action[] {
  const host = store.table('host').get(`host/${component?.host}`);
  if (!component || host?.deleted) return [];
  const runs = component.state === 'running' || component.state === 'hung';
  return [
    ...faultActions(['process'], component.id, { component: component.id }, runs),
    ...(component.name === 'etcd' ? losingQuorum() : host?.role === 'control-plane' ? crashingAll(component.name) : []),
    ...forHost(host).filter(({ id }) => HOST_POWER.includes(id)),
    ...(host ? isolationOf(host) : []),
  ];
}

function forHost(host: HostRecord | undefined): Action[] {
  if (!host || host.deleted) return [];
  const faults = faultActions(['host', 'clock', 'disk'], host.name, { host: host.name }, host.up);
  return [...faults, ...isolationOf(host), ...peersOf(host).flatMap((peer) => linkActions(host.name, peer))];
}

/** A Pod with several containers has the faults of each. A mirror Pod of the control plane has none: its component does. */
function forPod(record: PodRecord | undefined): Action[] {
  if (!record || (record.namespace === 'kube-system' && record.owner?.startsWith('Node/'))) return [];
  const [pod, { containers }] = [`${record.namespace}/${record.name}`, record];
  return containers.flatMap(({ name, state }) => {
    const runs = state === 'running' && record.actual !== 'off';
    const actions = faultActions(['container'], `${pod}/${name}`, { pod, container: name }, runs);
    return containers.length > 1 ? actions.map(naming(name)) : actions;
  });
}

const forZone = (zone: string) => faultActions(['zone'], zone, { zone }, !activeAt('crash-zone', zone));

function forCluster(): Action[] {
  const zones = [...new Set([...store.table('node').values()].map(({ zone }) => zone))].filter(Boolean).sort();
  const ofZones = zones.flatMap((zone) => forZone(zone).map(naming(zone)));
  return [...losingQuorum(), ...ofZones].map(placed('more-faults'));
}

function crashingAll(program: string): Action[] {
  const running = [...store.table('component').values()].filter(
    ({ name, state }) => name === program && state === 'running',
  );
  const faults = running.map(({ id }) => ({ fault: 'crash-process', component: id }));
  const label = t('act.crashAll', { count: faults.length });
  return faults.length > 1
    ? [
        {
          id: 'crash-all',
          label,
          icon: 'bolt',
          place: 'fault',
          danger: true,
          need: 'faults',
          hint: t('act.watch.crashAll', { program }),
          faults,
        },
      ]
    : [];
}

/** Crashes just enough of etcd's members, if that takes more than one. */
function losingQuorum(): Action[] {
  const voters = [...store.table('raft').values()].filter(({ standing }) => standing === 'voter');
  const running = voters.filter(({ component }) => store.table('component').get(component)?.state === 'running');
  const faults = running
    .slice(Math.floor(voters.length / 2))
    .map(({ component }) => ({ fault: 'crash-process', component }));
  const label = t('act.loseQuorum', { count: faults.length });
  return faults.length > 1
    ? [
        {
          id: 'lose-quorum',
          label,
          icon: 'bolt',
          place: 'fault',
          danger: true,
          need: 'faults',
          hint: t('act.watch.loseQuorum'),
          faults,
        },
      ]
    : [];
}

const cutBetween = (a: string, b: string) => store.table('link').get(`link/${[a, b].sort().join('|')}`)?.cut ?? 'no';

/** Cuts a host off from all others. If it is cut off already: ends the partition that leaves it alone. */
function isolationOf(host: HostRecord): Action[] {
  const partition = definitions.get('partition');
  const others = [...store.table('host').values()]
    .filter((other) => other.name !== host.name)
    .map((other) => other.name);
  if (others.every((other) => cutBetween(host.name, other) === 'both')) {
    const repair = definitions.get(partition?.undo ?? '');
    const alone = activeFaults().filter(
      ({ fault, subject }) => fault === 'partition' && subject.split(' / ').includes(host.name),
    );
    return repair ? alone.slice(0, 1).map((record) => faultAction(repair, record.arguments)) : [];
  }
  return partition && host.up ? [{ ...faultAction(partition, { groups: [[host.name], others] }), id: 'isolate' }] : [];
}

/** Hosts whose links are offered for cutting: those with the same role, or that it talks to most. */
function peersOf(host: HostRecord): string[] {
  const hosts = [...store.table('host').values()].sort((a, b) => a.order - b.order);
  const wanted: Record<HostRecord['role'], HostRecord['role'][]> = {
    'control-plane': ['control-plane', 'load-balancer'],
    etcd: ['etcd'],
    worker: ['load-balancer', 'outside'],
    'load-balancer': ['control-plane'],
    client: ['load-balancer'],
    outside: [],
  };
  return hosts
    .filter((other) => other.name !== host.name && wanted[host.role].includes(other.role))
    .map((other) => other.name);
}

/** What can be broken at a link, or what repairs that. A partition cuts links too. */
function linkActions(host: string, peer: string): Action[] {
  const cut = cutBetween(host, peer) !== 'no';
  return definitions.faultsOf(['link']).flatMap((definition) => {
    if (amountOf(definition)) return [];
    const broken =
      activeAt(definition.name, `${host}|${peer}`) !== undefined || (definition.name === 'cut-link' && cut);
    const offered = broken ? definitions.get(definition.undo ?? '') : definition;
    return offered ? [{ ...faultAction(offered, { host, peer }, { peer }), id: `${offered.name}-${peer}` }] : [];
  });
}

function forLink(id: string): Action[] {
  const [a, b] = id.replace(/^link\//, '').split('|');
  return a && b ? linkActions(a, b) : [];
}

function forMessage(id: number): Action[] {
  const message = store.timeline.messages.get(id);
  const [from = '', to = ''] = [message?.source, message?.target].map((end) => end?.split('/')[0]);
  return from !== to && [from, to].every((name) => store.table('host').has(`host/${name}`))
    ? linkActions(from, to)
    : [];
}
