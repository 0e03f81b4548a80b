/** Chooses what the Applications draw, and in which way. Pure functions. */
import type { AppRecord, AutoscalerRecord, AvailabilityRecord, Border, Box, BudgetRecord, Graph, NeedsRecord, PodRecord, TrafficRecord } from '../../wire';
import { ADDON_NAMESPACES } from '../../parts/namespaces';
import { deployedOf, podAddress, podsOf, type Selection, selectionIn, selectionOf, trafficOf } from './applications';
import { cardsGraph } from './cards';
import { currentRequests } from './currentRequests';
import { type Column, columnsOf } from './columns';
import { type ApplicationMap, mapOf } from './map';
import { networkGraph } from './network';
import { hasRollout, namespaceGraph, ownersGraph } from './owners';

export const [OWN, EVERY] = ['', '*'];
const MOST_LIVE = 3;
const MOST_MARKED = 6;
const MOST_OTHERS = 10;
const NO_GRAPH: Graph = { form: 'graph', columns: [], arrows: [] };

export interface Tables {
  records: ReadonlyMap<string, AppRecord>;
  pods: readonly PodRecord[];
  traffic: readonly TrafficRecord[];
  needs?: readonly NeedsRecord[];
  services?: ReadonlyMap<string, AvailabilityRecord>;
  autoscalers?: readonly AutoscalerRecord[];
  budgets?: readonly BudgetRecord[];
}

export interface Wanted {
  /** The subjects of a scene's step. */
  marks: readonly string[];
  /** Earlier requests are left out. In a step, what has been deleted since then is drawn as a crossed-out outline. */
  sinceNs: number;
  /** It is a step of a scene or lesson, also if it has no subjects. */
  isStep?: boolean;
  /** A name, OWN or EVERY. */
  namespace: string;
  /** The address of something in the application that the user has opened. */
  opened: string;
  cardsInRow: number;
  /** So many applications can be opened side by side. */
  mostColumns?: number;
  /** The applications in the order of their colours. */
  colours?: readonly string[];
  /** The step has a rollout at some instant, so it is drawn as one all the time. */
  rollsOut?: boolean;
  /** Beside a task: what has come and gone since then is marked, as in a step. */
  changedNs?: number | undefined;
  /** While a client keeps sending, its requests since then are drawn to each Pod that is still an endpoint. */
  spreadNs?: number;
  /** There is no room for a column of ReplicaSets. */
  isNarrow?: boolean;
  /** Its room is wide and low. */
  isLow?: boolean;
}

export interface Drawn {
  graph: Graph;
  /** `opened`: one of many applications; `few`: all, in the same detail; `columns`: all, each with what it consists of. */
  shows: 'nothing' | 'columns' | 'map' | 'cards' | 'opened' | 'few';
  map?: ApplicationMap;
  columns?: Column[];
  namespaces: string[];
  rollsOut?: boolean;
}

const isEmpty = ({ applications, others }: Selection) => applications.length + others.length === 0;
const fits = ({ applications, others }: Selection, most: number) => applications.length <= most && others.length <= MOST_OTHERS;

/** Marks the Pods that an older owner has got since an instant. */
function withNewPods(graph: Graph, { applications }: Selection, sinceNs: number): Graph {
  const added = new Set(applications.filter(({ top }) => top && top.created_ns < sinceNs).flatMap(podsOf).filter(({ created_ns }) => created_ns >= sinceNs).map(podAddress));
  const marked = (item: Box | Border): Box | Border => (item.type === 'border' ? { ...item, items: item.items.map(marked) } : { ...item, added: added.has(item.id) });
  return { ...graph, columns: graph.columns.map((column) => column.map(marked)) };
}

export function pictureOf({ records, pods, traffic, needs = [], services = new Map(), autoscalers = [], budgets = [] }: Tables, { marks, sinceNs, isStep = marks.length > 0, namespace, opened, cardsInRow, mostColumns = 0, colours = [], rollsOut = false, isNarrow = false, isLow = false, spreadNs = sinceNs, changedNs = isStep ? sinceNs : undefined }: Wanted): Drawn {
  const isScene = marks.length > 0;
  const deployed = deployedOf(records, pods, (gone) => gone.gone_ns! >= (changedNs ?? Infinity));
  // Live, the requests of Pods that are gone would crowd out the present ones.
  const isThere = (party: string) => isScene || !party.startsWith('pod:') || deployed.applicationAt.has(party);
  const ways = traffic.filter(({ client, server, last_ns }) => last_ns >= sinceNs && isThere(client) && isThere(server));
  const namespaces = [...new Set([...deployed.applications, ...deployed.others].map((each) => each.namespace))].filter(Boolean).sort();

  function detail(selection: Selection): Graph {
    const space = selection.others.find(({ role }) => role === 'namespace');
    if (space) return namespaceGraph(space, selection);
    const current = currentRequests(traffic.filter(({ client }) => isThere(client)), { records, pods, services }, { sinceNs, spreadNs, countedNs: isStep ? sinceNs : 0 });
    const own = trafficOf(deployed, selection, current);
    const hasNetwork = own.length > 0 || selection.others.some(({ role }) => role === 'service' || role === 'ingress' || role === 'policy');
    return hasNetwork ? networkGraph(deployed, selection, own, marks, isLow) : ownersGraph(selection, marks.some((mark) => mark.startsWith('host:')), rollsOut || hasRollout(selection), isNarrow);
  }

  const subjects = selectionOf(deployed, marks);
  // Of a deleted Service or policy it is not known any more which Pods it selected.
  const removed = deployed.others.filter((other) => other.gone_ns !== null && other.gone_ns >= sinceNs && !subjects.others.includes(other) && subjects.applications.some((each) => each.namespace === other.namespace));
  const marked = { ...subjects, others: [...subjects.others, ...removed] };
  const all = isEmpty(marked) ? selectionIn(deployed, (name) => (namespace === OWN ? !ADDON_NAMESPACES.test(name) : namespace === EVERY || name === namespace)) : marked;
  const isFew = fits(all, isScene || (changedNs !== undefined && !isStep) ? MOST_MARKED : MOST_LIVE);
  const one = selectionOf(deployed, isScene ? [] : [opened]);
  // Columns already show a workload and its Pods, but not the requests of a Service, an Ingress or a policy.
  const mayHaveColumns = all.applications.length > 0 && all.applications.length <= mostColumns && !deployed.others.some(({ address, role }) => address === opened && role !== 'claim');
  const map = !isScene && (isEmpty(one) || mayHaveColumns) ? mapOf(deployed, all, { needs, services, traffic: ways, colours }) : null;
  if (map && mayHaveColumns && map.places.length <= mostColumns) return { graph: NO_GRAPH, shows: 'columns', map, columns: columnsOf(map, all, { services, autoscalers, budgets }), namespaces };
  if (isFew && (isEmpty(one) || mostColumns === 0)) return { graph: changedNs === undefined ? detail(all) : withNewPods(detail(all), all, changedNs), shows: isEmpty(all) ? 'nothing' : 'few', namespaces, rollsOut: hasRollout(all) };
  if (!isEmpty(one) && one.applications.length <= MOST_MARKED) return { graph: detail(one), shows: 'opened', namespaces };
  if (map && map.roads.length > 0 && isEmpty(one)) return { graph: NO_GRAPH, shows: 'map', map, namespaces };
  return { graph: cardsGraph(deployed, isEmpty(one) ? all : one, ways, cardsInRow), shows: isEmpty(one) ? 'cards' : 'opened', namespaces };
}
