/** Chooses what the Applications draw, and in which way. Pure functions. */
import type { AppRecord, AvailabilityRecord, Border, Box, Graph, NeedsRecord, PodRecord, TrafficRecord } from '../../wire';
import { ADDON_NAMESPACES } from '../../parts/namespaces';
import { deployedOf, podAddress, podsOf, type Selection, selectionIn, selectionOf, trafficOf } from './applications';
import { cardsGraph } from './cards';
import { currentRequests } from './currentRequests';
import { type ApplicationMap, mapOf } from './map';
import { networkGraph } from './network';
import { hasRollout, namespaceGraph, ownersGraph } from './owners';

export const [OWN, EVERY] = ['', '*'];
const MOST_LIVE = 3;
const MOST_MARKED = 6;
const MOST_OTHERS = 10;

export interface Tables {
  records: ReadonlyMap<string, AppRecord>;
  pods: readonly PodRecord[];
  traffic: readonly TrafficRecord[];
  needs?: readonly NeedsRecord[];
  services?: ReadonlyMap<string, AvailabilityRecord>;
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
  /** `opened`: one of many applications; `few`: all, in the same detail. */
  shows: 'nothing' | 'map' | 'cards' | 'opened' | 'few';
  map?: ApplicationMap;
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

export function pictureOf({ records, pods, traffic, needs = [], services = new Map() }: Tables, { marks, sinceNs, isStep = marks.length > 0, namespace, opened, cardsInRow, rollsOut = false, isNarrow = false, isLow = false, spreadNs = sinceNs, changedNs = isStep ? sinceNs : undefined }: Wanted): Drawn {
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
  if (fits(all, isScene || (changedNs !== undefined && !isStep) ? MOST_MARKED : MOST_LIVE)) return { graph: changedNs === undefined ? detail(all) : withNewPods(detail(all), all, changedNs), shows: isEmpty(all) ? 'nothing' : 'few', namespaces, rollsOut: hasRollout(all) };
  const one = selectionOf(deployed, isScene ? [] : [opened]);
  if (!isEmpty(one) && one.applications.length <= MOST_MARKED) return { graph: detail(one), shows: 'opened', namespaces };
  const map = isEmpty(one) && !isScene ? mapOf(deployed, all, { needs, services, traffic: ways }) : null;
  if (map) return { graph: { form: 'graph', columns: [], arrows: [] }, shows: 'map', map, namespaces };
  return { graph: cardsGraph(deployed, isEmpty(one) ? all : one, ways, cardsInRow), shows: isEmpty(one) ? 'cards' : 'opened', namespaces };
}
