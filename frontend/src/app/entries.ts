/** The places and entries of the navigation. One entry can have several views, with a switch between them. */
import type { Need } from '../state/access.svelte';
import type { IconName } from '../parts/icons';
import { CLUSTER_PICTURES, route, type ViewName } from '../state/route.svelte';
import { exercise } from '../state/exercise.svelte';
import { backend } from '../backends/current';
import type { TextKey } from '../text/index.svelte';

export interface Entry {
  id: string;
  word: TextKey;
  icon: IconName;
  views: readonly ViewName[];
  need?: Need;
}

/** The views that a saved file cannot show. A lesson's file has its first page in the place of the scenes. */
export const OF_A_SERVER: readonly ViewName[] = ['scenes', 'atlas', 'exercises', 'exercise', 'course', 'terminal', 'explain', 'compare', 'access', 'check'];
const isHidden = (view: ViewName) => (!backend.hasEnd ? view === 'pictures' || (view !== 'scenes' && OF_A_SERVER.includes(view)) : OF_A_SERVER.includes(view));

const entry = (view: ViewName & IconName, ...others: ViewName[]): Entry => ({ id: view, word: `view.${view}`, icon: view, views: [view, ...others], need: isHidden(view) ? 'server' : undefined });

const CLUSTER: Entry = { id: 'cluster', word: 'view.cluster', icon: 'overview', views: CLUSTER_PICTURES };
const [OVERVIEW, MACHINES, APPLICATIONS] = [entry('overview'), entry('stage'), entry('applications')];
const [SEQUENCE, RAFT, SCHEDULING] = [entry('sequence'), entry('raft'), entry('scheduling', 'explain')];
const [COURSE, EXERCISES, SCENES] = [entry('course'), entry('exercises', 'exercise'), entry('scenes', 'atlas')];
const [PICTURES, OBJECTS] = [entry('pictures'), entry('objects')];
const TERMINAL: Entry = { ...entry('terminal'), need: 'act' };
const CHECK: Entry = { ...entry('check'), need: 'present' };
const OTHERS = [entry('events'), entry('charts'), entry('compare'), entry('access')];
/** In the order of their keys. */
export const ENTRIES = [CLUSTER, SCENES, PICTURES, OBJECTS, TERMINAL, RAFT, SEQUENCE, SCHEDULING, ...OTHERS, EXERCISES, COURSE, CHECK];

/** `home`: what it opens. `entries`: those of its bar, if it has one. */
interface Place {
  word: TextKey;
  home: Entry;
  entries: readonly Entry[];
}

export const PLACES: readonly Place[] = [
  { word: 'view.cluster', home: CLUSTER, entries: [OVERVIEW, MACHINES, APPLICATIONS, SEQUENCE, RAFT, SCHEDULING, OBJECTS, TERMINAL, PICTURES, ...OTHERS] },
  { word: 'place.learn', home: COURSE, entries: [{ ...COURSE, id: 'chapters' }, EXERCISES] },
  { word: 'place.teach', home: SCENES, entries: [] },
  { word: 'place.check', home: CHECK, entries: [] },
];

/** A chapter of the course is opened like an exercise. */
export const isCurrent = ({ views }: Entry): boolean => views.includes(route.view === 'exercise' && exercise.record?.steps ? 'course' : route.view);
export const currentPlace = (): Place => PLACES.find(({ home, entries }) => [home, ...entries].some(isCurrent))!;

/** Goes to the cluster's picture, unless one of the cluster's views is shown already. */
export const showCluster = (): void => void (currentPlace().home === CLUSTER || route.go(route.cluster));

/** The entries in the bar and those under "More". The bar of a phone has room for five. */
export function entriesOf({ entries }: Place, isPhone: boolean): { main: readonly Entry[]; more: readonly Entry[] } {
  const tucked = [PICTURES, ...OTHERS, ...(isPhone ? [MACHINES, APPLICATIONS, OBJECTS] : [])];
  return { main: entries.filter((each) => !tucked.includes(each)), more: entries.filter((each) => tucked.includes(each)) };
}

/** The view that an entry opens: for the cluster, the picture that was shown last. */
export const viewOf = ({ views }: Entry): ViewName => (views.includes(route.cluster) ? route.cluster : views[0]!);

/** The key of an entry: its position; from the tenth on with Shift, which adds ten. V goes through the cluster's pictures. */
export function keyOf(entry: Entry): string {
  const number = ENTRIES.findIndex(({ views }) => views === entry.views) + 1;
  if (number === 0) return 'V';
  return number < 10 ? String(number) : `Shift ${number - 10}`;
}
