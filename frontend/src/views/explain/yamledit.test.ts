import { describe, expect, it } from 'vitest';
import { entriesOf } from '../objects/yamlpath';
import { lineOf, objectsIn, withField, withObject, withoutObject } from './manifest';
import { emit, put, valueOf } from './yamledit';

const POD = { kind: 'Pod', namespace: '', name: 'web' };
const CLUSTER = `# two nodes
apiVersion: v1
kind: Node
metadata:
  name: worker-1
  labels:
    disk: ssd # fast
    zone: "a"
spec: {}
---
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web}}
spec:
  containers:
  - name: app
    resources:
      requests:
        cpu: "2"
  - image: sidecar
  nodeSelector:
    disk: hdd
---
apiVersion: v1
kind: List
items:
- kind: Node
  metadata:
    name: worker-2
- kind: Pod
  metadata:
    name: other
    namespace: shop
`;
const edit = (text: string, path: (string | number)[], value: Parameters<typeof put>[3]) => put(text, entriesOf(text), path, value);

describe('a field of a YAML text', () => {
  it('is replaced in place, and everything else stays as typed', () => {
    expect(edit('a: 1 # one\nb:\n  c: x\n', ['a'], 2)).toBe('a: 2 # one\nb:\n  c: x\n');
    expect(edit('a:\n  b:\n  - x\n  - y\nc: 1\n', ['a', 'b'], ['z'])).toBe('a:\n  b:\n  - z\nc: 1\n');
  });

  it('is created together with its missing parents', () => {
    expect(edit('a: 1\n', ['b', 'c', 'd/e'], 'x')).toBe('a: 1\nb:\n  c:\n    d/e: x\n');
    expect(edit('a:\n  - n: 1\n    m: 2\n', ['a', 0, 'o'], { p: '1' })).toBe('a:\n  - n: 1\n    m: 2\n    o:\n      p: "1"\n');
    expect(edit('a:\n  - 1\nb: 2\n', ['a', 1], 2)).toBe('a:\n  - 1\n  - 2\nb: 2\n');
    expect(edit('a:\nb: 2\n', ['a', 'c'], 1)).toBe('a:\n  c: 1\nb: 2\n');
    expect(edit('a: {}\nb: 2\n', ['a', 'c', 'd'], 1)).toBe('a:\n  c:\n    d: 1\nb: 2\n');
    expect(edit('', ['a', 'b'], true)).toBe('a:\n  b: true\n');
  });

  it('is removed together with parents that become empty', () => {
    expect(edit('a:\n  b: 1\n  c: 2\nd: 3\n', ['a', 'b'], undefined)).toBe('a:\n  c: 2\nd: 3\n');
    expect(edit('a:\n  b: 1\nd: 3\n', ['a', 'b'], undefined)).toBe('d: 3\n');
    expect(edit('- a: 1\n  b: 2\n', [0, 'a'], undefined)).toBe('- b: 2\n');
    expect(edit('x:\n- 1\n- k: 2\n  l: 3\n- 4\n', ['x', 1], undefined)).toBe('x:\n- 1\n- 4\n');
    expect(edit('x: {a: 1, b: 2}\n', ['x', 'a'], undefined)).toBe('x:\n  b: 2\n');
  });

  it('has the same value as in Kubernetes', () => {
    expect(valueOf(entriesOf('a: [1, "2", true]\nb: {c: null}\n'))).toEqual({ a: [1, '2', true], b: { c: null } });
    expect(emit({ a: 'true', b: '1', c: 'x y', d: [] }, 0)).toBe('a: "true"\nb: "1"\nc: "x y"\nd: []');
  });
});

describe('the objects in a text', () => {
  it('come from every document and every List', () => {
    expect(objectsIn(CLUSTER).map(({ kind, namespace, name }) => `${kind} ${namespace}/${name}`)).toEqual(['Node /worker-1', 'Pod /web', 'Node /worker-2', 'Pod shop/other']);
  });

  it('are found by kind, namespace and name, and changed without affecting the others', () => {
    const changed = withField(CLUSTER, { kind: 'Node', namespace: '', name: 'worker-1' }, ['metadata', 'labels', 'zone'], 'b');
    expect(changed).toBe(CLUSTER.replace('zone: "a"', 'zone: b'));
    expect(withField(CLUSTER, POD, ['spec', 'nodeSelector', 'disk'], undefined)).toBe(CLUSTER.replace('  nodeSelector:\n    disk: hdd\n', ''));
    expect(withField(CLUSTER, { kind: 'Node', namespace: '', name: 'worker-2' }, ['metadata', 'labels', 'disk'], 'hdd')).toContain('    name: worker-2\n    labels:\n      disk: hdd\n');
  });

  it('can be removed and added', () => {
    const left = withoutObject(CLUSTER, POD);
    expect(objectsIn(left).map((one) => one.name)).toEqual(['worker-1', 'worker-2', 'other']);
    expect(objectsIn(withoutObject(left, { kind: 'Pod', namespace: 'shop', name: 'other' })).map((one) => one.name)).toEqual(['worker-1', 'worker-2']);
    expect(objectsIn(withObject(left, { kind: 'Node', metadata: { name: 'new' } })).map((one) => one.name)).toEqual(['worker-1', 'worker-2', 'other', 'new']);
  });

  it('are found quickly in a List of a thousand', () => {
    const items = Array.from({ length: 1000 }, (_, i) => `- kind: Node\n  metadata:\n    name: worker-${i}\n    labels:\n${Array.from({ length: 12 }, (_, label) => `      label-${label}: "${i}"\n`).join('')}`).join('');
    const list = `kind: List\nitems:\n${items}`;
    const begun = performance.now();
    expect(objectsIn(list).length).toBe(1000);
    expect(lineOf(list, { kind: 'Node', namespace: '', name: 'worker-999' })).toBe(2 + 16 * 999 + 3);
    if (import.meta.env.MODE === 'bench') expect(performance.now() - begun).toBeLessThan(20_000);
  });

  it('have line numbers, and so do their fields', () => {
    const line = (text: string) => CLUSTER.slice(0, CLUSTER.indexOf(text)).split('\n').length;
    expect(lineOf(CLUSTER, POD)).toBe(line('metadata: {name: web'));
    expect(lineOf(CLUSTER, POD, ['spec', 'containers', 0, 'resources', 'requests', 'cpu'])).toBe(line('cpu: "2"'));
    expect(lineOf(CLUSTER, { kind: 'Node', namespace: '', name: 'worker-2' })).toBe(line('name: worker-2'));
    expect(lineOf(CLUSTER, { kind: 'Node', namespace: '', name: 'nobody' })).toBeUndefined();
  });
});
