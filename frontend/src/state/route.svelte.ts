/** The current view and selection. They are kept in the address, so that they can be linked to. */

export const VIEWS = ['overview', 'stage', 'applications', 'pictures', 'sequence', 'raft', 'scheduling', 'explain', 'objects', 'events', 'terminal', 'charts', 'compare', 'scenes', 'atlas', 'access', 'exercises', 'exercise', 'course', 'check'] as const;
export type ViewName = (typeof VIEWS)[number];

/** The three pictures of the whole cluster. `stage` is that of the machines. */
export const CLUSTER_PICTURES = ['overview', 'stage', 'applications'] as const;
export type ClusterPicture = (typeof CLUSTER_PICTURES)[number];
const isCluster = (view: ViewName): view is ClusterPicture => CLUSTER_PICTURES.some((each) => each === view);

export type Choice =
  | { kind: 'message'; id: number }
  /** Messages drawn as one packet: their ids, joined by a plus. */
  | { kind: 'burst'; id: string }
  | { kind: 'event'; id: number }
  | { kind: 'flow'; id: number }
  | { kind: 'component'; id: string }
  | { kind: 'host'; id: string }
  | { kind: 'link'; id: string }
  | { kind: 'pod'; id: string }
  | { kind: 'decision'; id: string }
  | { kind: 'downtime'; id: string }
  | { kind: 'problems'; id: string }
  /** The details of the story's step that is on the screen, and the list of all stories. */
  | { kind: 'step' | 'history'; id: string }
  | { kind: 'object'; id: string };

/** The card whose details are open on the stage. */
export interface Opened {
  kind: 'component' | 'host' | 'pod';
  id: string;
}

/** Parts of a view with an address of their own: `#/raft/sizes`. */
const PARTS: Partial<Record<ViewName, readonly string[]>> = { raft: ['sizes'], events: ['logs', 'marks'], objects: ['yaml', 'history'], scheduling: ['filter', 'score', 'select'] };

/** Views whose part is a name that only the server knows: `#/exercise/run-this-pod`. */
const NAMED_PARTS: readonly ViewName[] = ['pictures', 'exercises', 'exercise', 'course'];

export interface Address {
  view: ViewName;
  /** Omitted: the view's first part. */
  part?: string;
  choice: Choice | null;
  /** Omitted: unchanged. */
  open?: Opened | null;
}

/** Starts a scene or lesson, such as `#/present/leader-crash` or `#/teach/lecture/2/3`. Its steps choose the view. */
export const PLAY_ADDRESS = /^#\/(present|teach|study)\/([^/?]+)(?:\/(\d+))?(?:\/(\d+))?/;

const NUMBERED = ['message', 'event', 'flow'];
const NAMED = ['burst', 'component', 'host', 'link', 'pod', 'decision', 'downtime', 'problems', 'step', 'history', 'object'];

/** Parses an address such as `#/raft?pod=…`; an empty or unknown one leads to the Overview, or with an open card to the machines. */
export function parseAddress(hash: string): Address {
  const [path = '', query = ''] = hash.replace(/^#\/?/, '').split('?');
  const [name, ...parts] = path.split('/');
  let choice: Choice | null = null;
  let open: Opened | null = null;
  for (const [kind, value] of new URLSearchParams(query)) {
    const [, sort, id] = kind === 'open' ? (/^(component|host|pod):(.+)$/.exec(value) ?? []) : [];
    if (sort && id) open = { kind: sort as Opened['kind'], id };
    else if (NUMBERED.includes(kind) && /^\d+$/.test(value)) choice ??= { kind, id: Number(value) } as Choice;
    else if (NAMED.includes(kind) && value) choice ??= { kind, id: value } as Choice;
  }
  const view = VIEWS.find((known) => known === name) ?? (open ? 'stage' : 'overview');
  const part = NAMED_PARTS.includes(view) ? parts.filter(Boolean).join('/') : PARTS[view]?.find((known) => known === parts[0]);
  return { view, choice, open, ...(part ? { part } : {}) };
}

export function formatAddress({ view, part, choice, open }: Address): string {
  const asked = new URLSearchParams();
  if (open && view === 'stage') asked.set('open', `${open.kind}:${open.id}`);
  if (choice) asked.set(choice.kind, String(choice.id));
  const query = asked.size > 0 ? `?${asked.toString().replaceAll('%3A', ':').replaceAll('%2F', '/')}` : '';
  return `#/${view === 'overview' ? '' : view}${part ? `/${part}` : ''}${query}`;
}

/** The browser reports an entered address a moment later. If a lesson's step has replaced it meanwhile, this puts it back. */
export function restoreEntered({ newURL }: HashChangeEvent): void {
  const hash = newURL && new URL(newURL).hash;
  if (hash && hash !== location.hash && history.state === null) history.replaceState(null, '', hash);
}

class RouteState {
  view = $state<ViewName>('overview');
  /** The picture of the cluster that was shown last. */
  cluster = $state<ClusterPicture>('overview');
  part = $state('');
  /** The view that was shown before the cluster. */
  before: ViewName = 'sequence';
  choice = $state.raw<Choice | null>(null);
  open = $state.raw<Opened | null>(null);
  /** Counts navigations, including those to the current view. */
  visits = $state(0);

  start(): () => void {
    const read = () => {
      if (PLAY_ADDRESS.test(location.hash)) return;
      const address = parseAddress(location.hash);
      this.view = address.view;
      if (isCluster(address.view)) this.cluster = address.view;
      this.part = address.part ?? '';
      this.choice = address.choice;
      if (address.view === 'stage') this.open = address.open ?? null;
    };
    read();
    addEventListener('hashchange', read);
    return () => removeEventListener('hashchange', read);
  }

  get isCluster(): boolean {
    return isCluster(this.view);
  }

  /** The course, the list of exercises, or one of them: these views have no clock. */
  get isExercises(): boolean {
    return this.view === 'exercises' || this.view === 'exercise' || this.view === 'course';
  }

  /** Shows the next picture of the cluster; from another view, the last one. */
  nextPicture(): void {
    this.go(this.isCluster ? CLUSTER_PICTURES[(CLUSTER_PICTURES.indexOf(this.cluster) + 1) % CLUSTER_PICTURES.length]! : this.cluster);
  }

  go(view: ViewName): void {
    this.visits += 1;
    this.set({ view, choice: this.choice });
  }

  choose(choice: Choice | null): void {
    this.set({ view: this.view, part: this.part, choice });
  }

  /** `replaces`: the user has not chosen it, so the browser's Back does not return to the previous one. */
  set(address: Address, replaces = false): void {
    if (!this.isCluster) this.before = this.view;
    if (isCluster(address.view)) this.cluster = address.view;
    this.view = address.view;
    this.part = address.part ?? '';
    this.choice = address.choice;
    if (address.open !== undefined) this.open = address.open;
    const hash = formatAddress({ ...address, open: this.open });
    if (replaces) history.replaceState(history.state, '', hash);
    else if (hash !== location.hash) history.pushState('view', '', hash);
  }
}

export const route = new RouteState();

/** The pictures know a Pod by its uid. */
export const choiceOf = ({ resource, id, uid }: { resource: string; id: string; uid: string }): Choice => (resource === 'pods' ? { kind: 'pod', id: uid } : { kind: 'object', id });
