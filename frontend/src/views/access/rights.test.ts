import { expect, it } from 'vitest';
import type { GrantedRule, Subject } from '../../wire';
import { byResource, findSubjects, hasBody, isComplete, may, otherVerbs, requestOf } from './rights';

const permission = (verbs: string[], resources: string[], names: string[] = [], source = 'a'): GrantedRule => ({ verbs, resources, names, source, authorizer: 'RBAC', servers: [] });
const subject = (kind: Subject['kind'], name: string, namespace = ''): Subject => ({ kind, name, namespace, user: name, groups: [], bindings: [] });

it('collects what is allowed on a resource, and keeps permissions for certain names apart', () => {
  const rows = byResource([permission(['get'], ['pods', 'services']), permission(['list', 'approve'], ['pods'], [], 'b'), permission(['*'], ['pods'], ['web'])]);
  expect(rows.map((row) => [row.resource, row.names])).toEqual([['pods', []], ['pods', ['web']], ['services', []]]);
  const [pods, web] = rows;
  expect(pods && [may(pods, 'get'), may(pods, 'delete'), otherVerbs(pods), pods.sources]).toEqual([true, false, ['approve'], ['a', 'b']]);
  expect(web && [may(web, 'delete'), otherVerbs(web)]).toEqual([true, []]);
});

it('shows all resources and all paths as one row, if the same binding allows the same on both', () => {
  const all = permission(['*'], ['*.*']);
  expect(byResource([all, permission(['*'], ['/*'])]).map((row) => row.resource)).toEqual(['**']);
  expect(byResource([all, permission(['get'], ['/*'])]).map((row) => row.resource)).toEqual(['*.*', '/*']);
});

it('lists people before the components of the system', () => {
  const all = [subject('User', 'system:kube-scheduler'), subject('ServiceAccount', 'coredns', 'kube-system'), subject('User', 'jane'), subject('Group', 'teachers')];
  expect(findSubjects(all, '').map(({ name }) => name)).toEqual(['teachers', 'jane', 'coredns', 'system:kube-scheduler']);
  expect(findSubjects(all, 'kube-sys').map(({ name }) => name)).toEqual(['coredns']);
});

it('splits a subresource from its resource', () => {
  const asked = requestOf({ user: '', groups: ['teachers'] }, { verb: 'get', target: ' pods/log', namespace: 'default', name: 'web ' });
  expect(asked).toEqual({ user: 'somebody', groups: 'teachers', verb: 'get', resource: 'pods', subresource: 'log', namespace: 'default', name: 'web', body: '' });
});

it('takes a path as a whole, which needs neither a name nor an object', () => {
  const question = { verb: 'get', target: '/healthz/etcd', namespace: '', name: '' } as const;
  expect(requestOf({ user: 'jane', groups: [] }, question)).toMatchObject({ resource: '/healthz/etcd', subresource: '' });
  expect([isComplete(question), hasBody(question), hasBody({ ...question, verb: 'create', target: 'pods' })]).toEqual([true, false, true]);
});

it('lists what everybody may do after the rest, and paths after resources', () => {
  const all = 'ClusterRoleBinding "a" of ClusterRole "system:discovery" to Group "system:authenticated"';
  const rows = byResource([permission(['get'], ['/api', '/healthz'], [], all), permission(['get'], ['/metrics', 'services'])]);
  expect(rows.map(({ resource }) => resource)).toEqual(['services', '/metrics', '/api', '/healthz']);
});

it('sends a request for one object only with its name', () => {
  const question = { verb: 'delete', target: 'pods', namespace: 'default', name: ' ' } as const;
  expect([isComplete(question), isComplete({ ...question, name: 'web' }), isComplete({ ...question, verb: 'list' })]).toEqual([false, true, true]);
  expect(isComplete({ ...question, verb: 'create', target: 'pods/eviction' })).toBe(false);
});
