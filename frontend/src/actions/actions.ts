/** Actions of the menus and buttons: each sends a request and shows its error. */
import { access, type Need } from '../state/access.svelte';
import type { IconName } from '../parts/icons';
import { fullName } from '../parts/names';
import { api, ApiError } from '../state/api';
import { type Choice, route } from '../state/route.svelte';
import { store } from '../state/store.svelte';
import { fillWords, t, type TextArgs } from '../text/index.svelte';
import type { ComponentRecord, ControlRequest, FaultDefinition, FaultRequest, HostRecord, ObjectRecord, PodRecord } from '../wire';
import { activeAt, activeFaults } from './faults/active';
import { amountOf, definitions } from '../state/definitions.svelte';
import { repairs, undoOf, usualText, watchText } from './faults/requests';
import { inThePresent } from './branches';
import { nodeActions } from './nodes';
import { expectation } from '../state/expectation.svelte';
import { toasts } from '../state/toasts.svelte';

export interface Action {
  id: string;
  label: string;
  icon: IconName;
  danger?: boolean;
  /** What to watch after a fault; empty for a repair. */
  hint?: string;
  need?: Need;
  run: () => void;
}

type Say = (text: string, bad: boolean) => void;
const toast: Say = (text, bad) => toasts.say(text, bad);

/** Waits for a request and shows its error in one sentence. If it needs a student's code, the page asks for that. */
export async function attempt<T>(work: Promise<T>, say: Say = toast): Promise<T | undefined> {
  try {
    return await work;
  } catch (error) {
    if (error instanceof ApiError && error.field === 'code' && !access.enteringCode) {
      access.enteringCode = true;
      access.load().catch(() => undefined); // the lecturer may have signed this device out
    } else say(error instanceof Error && error.message ? error.message : t('app.failed'), true);
    return undefined;
  }
}

export function control(request: ControlRequest): void {
  void attempt(api.control(request));
}

/** Breaks or repairs something, and says what to watch. It is undone in the same run, whatever is on the screen then. */
export function fault(request: FaultRequest): Promise<void> {
  const described = definitions.arrived().then(() => ({ repair: undoOf(request), watch: usualText(request) }));
  const done = inThePresent(async (run) => {
    await run.fault(request);
    const { repair, watch } = await described;
    const back = () => {
      if (last?.back === back) forget();
      void attempt(run.fault(repair!));
    };
    if (repair) canUndo(back, repair);
    else if (last?.repair && repairs(request, last.repair)) forget();
    if (watch) expectation.set(() => watchText(request), repair ? back : undefined);
    else expectation.clear(); // what was expected before a repair may not hold after it
  });
  return attempt(done);
}

/** A callback that sends the fault. */
export const sending = (request: FaultRequest) => () => fault(request);

let last: { back: () => void; repair: FaultRequest | null } | null = null;

/** Sets what undoes the last action; `repair` is the request if that was a fault. */
export function canUndo(back: () => void, repair: FaultRequest | null = null): void {
  last = { back, repair };
}

/** Forgets the last action once it is undone: undoing it again would restart a running process. */
function forget(): void {
  last = null;
  expectation.clear();
}

/** Undoes the last fault, cordon or drain. */
export function undo(): void {
  const back = last?.back;
  if (back) forget();
  back?.();
}

/** Repairs everything, and stops chaos. */
export function heal(): void {
  if (store.table('chaos').size > 0) void attempt(inThePresent((run) => run.chaos({ on: false, seed: 0, wild: false })));
  void fault({ fault: 'heal-all' });
}

type Named = Pick<ObjectRecord, 'resource' | 'namespace' | 'name'>;

export const remove = ({ resource, namespace, name }: Named) => attempt(inThePresent((run) => run.remove(resource, namespace, name)));

let scaling: Promise<unknown> = Promise.resolve();

/** Reads `spec.replicas` first, since the record has it only as text. One request at a time, so that two quick clicks add
 * two replicas. */
export function scaleBy({ resource, namespace, name }: Named, change: number): Promise<unknown> {
  scaling = scaling.then(() => attempt(inThePresent(async (run) => {
    const { object } = await run.object(resource, namespace, name);
    const replicas = Number((object['spec'] as { replicas?: number } | undefined)?.replicas ?? 1) + change;
    if (replicas >= 0) await run.scale(namespace, name, replicas);
  })));
  return scaling;
}

/** The button of a fault or a repair. */
function faultAction({ name, action, icon, undo }: FaultDefinition, where: Omit<FaultRequest, 'fault'>, args: TextArgs = {}): Action {
  const request = { ...where, fault: name };
  return { id: name, label: fillWords(action, args), icon: icon as IconName, danger: undo !== null, need: undo === null ? 'repair' : 'faults', hint: watchText(request), run: () => void fault(request) };
}

/** What can be broken at a host or a component, and what repairs it. Faults with an amount have a slider instead. */
function faultActions(targets: FaultDefinition['target'][], place: string, where: Omit<FaultRequest, 'fault'>, runs: boolean): Action[] {
  const faults = definitions.faultsOf(targets);
  const broken = faults.filter((definition) => activeAt(definition.name, place));
  const repairs = definitions.repairsOf(targets).filter(({ name, always }) => always || broken.some(({ undo }) => undo === name));
  const has = (component: string) => component === '' || store.table('component').has(`${place}/${component}`);
  const offered = faults.filter((definition) => runs && !amountOf(definition) && !broken.includes(definition) && has(definition.needs));
  const variants = offered.flatMap((definition) =>
    definition.variants.map((variant, i) => ({ ...faultAction({ ...definition, action: variant.action }, { ...where, ...variant.arguments }), id: `${definition.name}-${i + 2}` })),
  );
  return [...offered.map((definition) => faultAction(definition, where)), ...variants, ...repairs.map((definition) => faultAction(definition, where))];
}

/** The actions for what is selected; none for a person who may not act. */
export function actionsFor(choice: Choice): Action[] {
  return access.actsHere ? allActionsFor(choice).filter(({ need }) => access.may(need)) : [];
}

function allActionsFor(choice: Choice): Action[] {
  switch (choice.kind) {
    case 'component': {
      const component = store.table('component').get(choice.id);
      return component ? forComponent(component) : [];
    }
    case 'host': {
      const host = store.table('host').get(`host/${choice.id}`);
      return host ? forHost(host) : [];
    }
    case 'pod': {
      const pod = store.table('pod').get(`pod/${choice.id}`);
      return pod ? forPod(pod) : [];
    }
    case 'link':
      return forLink(choice.id);
    case 'object':
      return forObject(choice.id);
    case 'message':
      return forMessage(choice.id);
    default:
      return [];
  }
}

export function nameOf(choice: Choice): string {
  if (choice.kind === 'component') return fullName(choice.id);
  if (choice.kind === 'pod') return store.table('pod').get(`pod/${choice.id}`)?.name ?? '';
  if (choice.kind === 'message') return store.timeline.messages.get(choice.id)?.label ?? '';
  if (choice.kind === 'object') return choice.id.split('/')[3] ?? '';
  if (choice.kind === 'link') return choice.id.replace('link/', '').replace('|', ' – ');
  return String(choice.id);
}

/** The actions of a host that its components offer too. Others, such as a broken GPU, do not concern a component. */
const HOST_POWER = ['crash-host', 'restart-host'];

function forComponent(component: ComponentRecord): Action[] {
  const runs = component.state === 'running' || component.state === 'hung';
  const actions = faultActions(['process'], component.id, { component: component.id }, runs);
  const host = store.table('host').get(`host/${component.host}`);
  if (!host) return actions;
  if (host.deleted) return [];
  const power = faultActions(['host'], host.name, { host: host.name }, host.up).filter(({ id }) => HOST_POWER.includes(id));
  return [...actions, ...power, ...isolationOf(host)];
}

const cutBetween = (a: string, b: string) => store.table('link').get(`link/${[a, b].sort().join('|')}`)?.cut ?? 'no';

/** Cuts a host off from all others. If it is cut off already: ends the partition that leaves it alone. */
function isolationOf(host: HostRecord): Action[] {
  const partition = definitions.get('partition');
  const others = [...store.table('host').values()].filter((other) => other.name !== host.name).map((other) => other.name);
  if (others.every((other) => cutBetween(host.name, other) === 'both')) {
    const repair = definitions.get(partition?.undo ?? '');
    const alone = activeFaults().filter(({ fault, subject }) => fault === 'partition' && subject.split(' / ').includes(host.name));
    return repair ? alone.slice(0, 1).map((record) => faultAction(repair, record.arguments)) : [];
  }
  return partition && host.up ? [{ ...faultAction(partition, { groups: [[host.name], others] }), id: 'isolate' }] : [];
}

function forHost(host: HostRecord): Action[] {
  if (host.deleted) return nodeActions(host.name);
  const faults = faultActions(['host', 'clock', 'disk'], host.name, { host: host.name }, host.up);
  return [...nodeActions(host.name), ...faults, ...isolationOf(host), ...peersOf(host).flatMap((peer) => linkActions(host.name, peer))];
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
  return hosts.filter((other) => other.name !== host.name && wanted[host.role].includes(other.role)).map((other) => other.name);
}

/** What can be broken at a link, or what repairs that. A partition cuts links too. */
function linkActions(host: string, peer: string): Action[] {
  const cut = cutBetween(host, peer) !== 'no';
  return definitions.faultsOf(['link']).flatMap((definition) => {
    if (amountOf(definition)) return [];
    const broken = activeAt(definition.name, `${host}|${peer}`) !== undefined || (definition.name === 'cut-link' && cut);
    const offered = broken ? definitions.get(definition.undo ?? '') : definition;
    return offered ? [{ ...faultAction(offered, { host, peer }, { peer }), id: `${offered.name}-${peer}` }] : [];
  });
}

function forLink(id: string): Action[] {
  const [a, b] = id.replace(/^link\//, '').split('|');
  return a && b ? linkActions(a, b) : [];
}

function forPod(pod: PodRecord): Action[] {
  const remove: Action = {
    id: 'delete',
    label: t('act.delete'),
    icon: 'trash',
    danger: true,
    run: () => void attempt(inThePresent((run) => run.remove('pods', pod.namespace, pod.name))),
  };
  const follow: Action = { id: 'follow', label: t('act.follow'), icon: 'eye', run: () => control({ action: 'focus', flow: pod.flow }) };
  return pod.flow > 0 ? [follow, remove] : [remove];
}

/** `object/deployments/default/web`. */
function forObject(id: string): Action[] {
  const [, resource = '', namespace = '', name = ''] = id.split('/');
  const named = { resource, namespace, name };
  const gone: Action = { id: 'delete', label: t('act.delete'), icon: 'trash', danger: true, run: () => void remove(named) };
  if (resource !== 'deployments') return [gone];
  return [
    { id: 'scale-down', label: t('act.scaleDown'), icon: 'minus', run: () => void scaleBy(named, -1) },
    { id: 'scale-up', label: t('act.scaleUp'), icon: 'plus', run: () => void scaleBy(named, 1) },
    gone,
  ];
}

/** Follow the flow of a message, or cut its link. */
function forMessage(id: number): Action[] {
  const message = store.timeline.messages.get(id);
  if (!message) return [];
  const { flow } = message;
  const [from, to] = [message.source, message.target].map((end) => end.split('/')[0]!);
  const hosts = [from, to].every((name) => store.table('host').has(`host/${name}`));
  return [
    ...(flow > 0 ? [{ id: 'follow', label: t('act.follow'), icon: 'eye' as const, run: () => control({ action: 'focus', flow }) }] : []),
    ...(hosts && from !== to ? linkActions(from!, to!) : []),
  ];
}

/** The Deployment of the button "Run a Deployment". */
export function sampleDeployment(name: string, replicas = 3): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata:
  name: ${name}
  namespace: default
spec:
  replicas: ${replicas}
  selector:
    matchLabels:
      app: ${name}
  template:
    metadata:
      labels:
        app: ${name}
    spec:
      containers:
        - name: web
          image: nginx:1.27
          ports:
            - containerPort: 80
          resources:
            requests:
              cpu: 250m
              memory: 128Mi
`;
}

/** A free name for a Deployment: `web`, `web-2`, `web-3` ... */
export function freshName(): string {
  const taken = new Set([...store.table('object').values()].filter((o) => o.resource === 'deployments').map((o) => o.name));
  for (let n = 1; ; n += 1) {
    const name = n === 1 ? 'web' : `web-${n}`;
    if (!taken.has(name)) return name;
  }
}

export async function addShop(): Promise<void> {
  const failed = (await attempt(inThePresent((run) => run.addShop())))?.results.find(({ verb }) => verb === 'failed');
  if (failed) toast(t(failed.why ? `deploy.${failed.why}` : 'deploy.failed', { object: failed.object, message: failed.message }), true);
}

/** Applies YAML like `kubectl apply`; `say` shows errors. True if every object was applied. */
export async function apply(text: string, say: Say = toast): Promise<boolean> {
  const reply = await attempt(inThePresent((run) => run.apply(text)), say);
  if (!reply) return false;
  let well = true;
  for (const result of reply.results) {
    const bad = result.verb === 'failed';
    well &&= !bad;
    const key = result.why ? (`deploy.${result.why}` as const) : (`deploy.${result.verb}` as const);
    (bad ? say : toast)(t(key, { object: result.object, message: result.message }), bad);
  }
  if (well && reply.flow > 0) route.choose(null);
  return well;
}
