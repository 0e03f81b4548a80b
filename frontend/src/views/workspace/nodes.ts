/** The nodes, each around the Pods that users have put there. Pure functions. */
import { ADDON_NAMESPACES } from '../../parts/namespaces';
import { border, box, line, REMOVED } from '../../pictures/figure/make';
import { t } from '../../text/index.svelte';
import type { Border, Box, Graph, HostRecord, NodeRecord, PodRecord } from '../../wire';
import { chipsOf, livePodBox } from '../applications/boxes';

const MOST_PODS = 6;
const MOST_CHIPS = 40;
const MOST_NODES = 8;
const IN_ROW = 4;

export interface NodeTables {
  nodes: readonly NodeRecord[];
  hosts: readonly HostRecord[];
  pods: readonly PodRecord[];
  /** When the last change was made, and the Pods before it. */
  changedNs: number;
  before: readonly PodRecord[];
}

const isOwn = ({ namespace }: PodRecord) => !ADDON_NAMESPACES.test(namespace);
const cores = (milli: number) => String(milli / 1000);

function podsOn(node: string | null, { pods, changedNs, before }: NodeTables): Box[] {
  const isHere = (pod: PodRecord) => isOwn(pod) && pod.node === node;
  const here = pods.filter(isHere).sort((a, b) => a.created_ns - b.created_ns || a.name.localeCompare(b.name));
  if (here.length > MOST_PODS)
    return [box(`pods on ${node}`, `Pod ×${here.length}`, { chips: chipsOf(here, MOST_CHIPS, false) })];
  const gone = before
    .filter((pod) => isHere(pod) && !pods.some(({ uid }) => uid === pod.uid))
    .slice(0, MOST_PODS - here.length);
  return [
    ...gone.map(({ uid, name }) =>
      box(`pod:${uid}`, name, { kind: 'Pod', state: t('apps.deleted'), tone: 'bad', ...REMOVED }),
    ),
    ...here.map((pod) => ({ ...livePodBox(pod), kind: 'Pod', added: pod.created_ns >= changedNs })),
  ];
}

function nodeBorder(node: NodeRecord, tables: NodeTables, withCpu: boolean): Border {
  const isUp = tables.hosts.find(({ name }) => name === node.host)?.up ?? true;
  const states = [
    !isUp && t('workspace.machineOff'),
    node.ready !== 'True' ? 'NotReady' : isUp ? 'Ready' : 'API: Ready',
    node.unschedulable && 'SchedulingDisabled',
  ];
  const share = Math.min(1, node.cpu_requested_milli / Math.max(1, node.cpu_milli));
  const cpu = box(`cpu of ${node.name}`, 'CPU', {
    share,
    lines: [line(t('workspace.cpu', { used: cores(node.cpu_requested_milli), all: cores(node.cpu_milli) }))],
  });
  const [pods, taints] = [podsOn(node.name, tables), node.taints.filter((taint) => !taint.includes('kubernetes.io/'))];
  const items = [
    ...(withCpu ? [cpu] : []),
    ...(pods.length > 0 ? pods : [box(`no pod on ${node.name}`, t('workspace.noPod'), { missing: true, faint: true })]),
  ];
  return border(`host:${node.name}`, `${t('apps.node')} ${node.name}`, items, {
    address: `host:${node.name}`,
    note: taints.map((taint) => t('workspace.taint', { taint })).join(', '),
    state: states.filter(Boolean).join(', '),
    tone: !isUp || node.ready !== 'True' ? 'bad' : node.unschedulable ? 'wait' : 'plain',
  });
}

/** A control-plane node is drawn only while it is in trouble, or has such a Pod. */
export function nodesGraph(tables: NodeTables, withCpu: boolean): Graph {
  const isPlane = (node: NodeRecord) =>
    tables.hosts.some(({ name, role }) => name === node.host && role === 'control-plane');
  const nodes = tables.nodes
    .filter((node) => !isPlane(node) || node.ready !== 'True' || podsOn(node.name, tables).length > 0)
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  const waiting = podsOn(null, tables);
  const borders = [
    ...(waiting.length > 0 ? [border('no node', t('workspace.noNode'), waiting, { dashed: true, tone: 'wait' })] : []),
    ...nodes.slice(0, MOST_NODES).map((node) => nodeBorder(node, tables, withCpu)),
  ];
  const left =
    nodes.length > MOST_NODES
      ? [box('left', t('apps.left', { count: nodes.length - MOST_NODES }), { faint: true })]
      : [];
  const all = [...borders, ...left];
  return {
    form: 'graph',
    columns: all.slice(0, IN_ROW).map((_, column) => all.filter((__, at) => at % IN_ROW === column)),
    arrows: [],
  };
}
