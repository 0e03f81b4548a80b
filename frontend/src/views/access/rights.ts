/** What the Access view shows about permissions, and the requests that it composes. */
import type { TextKey } from '../../text/index.svelte';
import type { ComposedRequest, GrantedRule, Subject } from '../../wire';

export const VERBS = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'] as const;
/** No requests of their own: they allow something that another request does. */
export const OTHER_VERBS = ['impersonate', 'bind', 'escalate', 'approve', 'sign', 'use'] as const;
/** These act on a collection; the others need the name of an object. */
const ON_COLLECTIONS: readonly string[] = ['list', 'watch', 'create', 'deletecollection'];
const WITH_BODY: readonly string[] = ['create', 'update', 'patch'];
/** What everybody may do. */
const FOR_ALL = /ClusterRole "system:(discovery|public-info-viewer|basic-user)"/;
const [ALL_RESOURCES, ALL_PATHS] = ['*.*', '/*'];
/** What the wildcards of rules mean. "*" alone is only about the core API group. */
export const WILDCARDS: Record<string, TextKey | undefined> = {
  [ALL_RESOURCES]: 'rights.allResources',
  [ALL_PATHS]: 'rights.allPaths',
  '*': 'rights.allOfCore',
  '**': 'rights.everything',
};
export type Verb = (typeof VERBS)[number];

/** One row of the table: what is allowed on a resource, and by which bindings. */
export interface ResourceRights {
  resource: string;
  verbs: Set<string>;
  names: string[];
  sources: string[];
}

/** Permissions by resource. Those for certain names only have rows of their own. What everybody may do comes last. */
export function byResource(permissions: readonly GrantedRule[]): ResourceRights[] {
  const rows = new Map<string, ResourceRights>();
  for (const { verbs, resources, names, source } of permissions) {
    for (const resource of resources) {
      const key = JSON.stringify([resource, names]);
      const row = rows.get(key) ?? { resource, verbs: new Set(), names: [...names], sources: [] };
      for (const verb of verbs) row.verbs.add(verb);
      if (!row.sources.includes(source)) row.sources.push(source);
      rows.set(key, row);
    }
  }
  const [resources, paths] = [ALL_RESOURCES, ALL_PATHS].map((all) => rows.get(JSON.stringify([all, []])));
  const grantOf = (row: ResourceRights) => JSON.stringify([[...row.verbs].sort(), row.sources]);
  if (resources && paths && grantOf(resources) === grantOf(paths)) {
    resources.resource = '**';
    rows.delete(JSON.stringify([ALL_PATHS, []]));
  }
  const place = ({ resource, sources }: ResourceRights) => Number(resource.startsWith('/')) + 2 * Number(sources.every((source) => FOR_ALL.test(source)));
  return [...rows.values()].sort((a, b) => place(a) - place(b) || a.resource.localeCompare(b.resource));
}

/** Verbs beyond those of the table's columns: impersonate, approve … */
export const otherVerbs = (row: ResourceRights): string[] =>
  row.verbs.has('*') ? [] : [...row.verbs].filter((verb) => !VERBS.includes(verb as Verb));

export const may = (row: ResourceRights, verb: string): boolean => row.verbs.has(verb) || row.verbs.has('*');

export const idOf = ({ kind, namespace, name }: Subject): string => `${kind}/${namespace}/${name}`;

/** Subjects whose name, namespace or kind contains the text; those of the system's own components come last. */
export function findSubjects(subjects: readonly Subject[], text: string): Subject[] {
  const wanted = text.trim().toLowerCase();
  const isSystem = ({ kind, name, namespace }: Subject) => name.startsWith('system:') || (kind === 'ServiceAccount' && namespace.startsWith('kube-'));
  return subjects
    .filter((subject) => idOf(subject).toLowerCase().includes(wanted))
    .sort((a, b) => Number(isSystem(a)) - Number(isSystem(b)) || idOf(a).localeCompare(idOf(b)));
}

/** A user whom no binding names: anybody may ask. */
export const somebodyNew = (name: string): Subject => ({ kind: 'User', name, namespace: '', user: name, groups: [], bindings: [] });

/** A user's groups are in their certificate or token, not in the cluster, so people type them. */
export function withGroups(subject: Subject, typed: string): Subject {
  const more = subject.kind === 'User' ? typed.split(',').map((name) => name.trim()).filter(Boolean) : [];
  return more.length > 0 ? { ...subject, groups: [...new Set([...subject.groups, ...more])] } : subject;
}

export interface Question {
  verb: Verb | (typeof OTHER_VERBS)[number];
  /** "pods", "pods/log", or a path: "/metrics". */
  target: string;
  namespace: string;
  name: string;
}

const isPath = (target: string): boolean => target.trim().startsWith('/');

/** Whether the request can be sent: without a name, "delete" would mean all objects. */
export const isComplete = ({ verb, target, name }: Question): boolean =>
  isPath(target) || (target.trim() !== '' && ((ON_COLLECTIONS.includes(verb) && !target.includes('/')) || name.trim() !== ''));

export const canBeSent = ({ verb }: Question): boolean => VERBS.includes(verb as Verb);

/** Whether the request carries an object. */
export const hasBody = ({ verb, target }: Question): boolean => WITH_BODY.includes(verb) && !isPath(target);

/** A question as the server takes it. */
export function requestOf({ user, groups }: Pick<Subject, 'user' | 'groups'>, { verb, target, namespace, name }: Question): ComposedRequest {
  const wanted = target.trim();
  const [resource = '', ...rest] = isPath(wanted) ? [wanted] : wanted.split('/');
  return { user: user || 'somebody', groups: groups.join(','), verb: verb as Verb, resource, subresource: rest.join('/'), namespace, name: name.trim(), body: '' };
}
