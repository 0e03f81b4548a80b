import { describe, expect, it } from 'vitest';
import type { PodRecord } from '../../wire';
import { type Box, fitStage } from './layout';
import { placeAt } from './path';
import { placePods } from './pods';
import { Router } from './routes';
import { topology } from './topology.fixture';
import { TrafficRoutes } from './traffic';

const pod = (name: string, node: string, order: number): PodRecord => ({
  type: 'pod', id: `pod/${name}`, uid: name, namespace: 'default', name, node, phase: 'Running', status: 'Running', ready: true, actual: 'running', running: 1, cpu_milli: 0, memory_bytes: 0, revision: '', tag: '', lost: false,
  terminating: false, ip: '10.244.1.2', owner: null, containers: [], restarts: 0, created_ns: order, flow: 0, message: '', scheduler: '', decision: null,
});

describe.each([[4, 'near'], [4, 'far'], [12, 'near'], [50, 'far'], [50, 'near']] as const)('%i workers, drawn %s', (workers, depth) => {
  const { hosts, components } = topology(3, workers);
  const layout = fitStage(hosts, components, { w: 1420, h: 916 }, depth);
  const pods = Array.from({ length: workers * 5 }, (_, i) => pod(`web-${i}`, `worker-${(i % workers) + 1}`, i));
  const places = placePods(layout, pods);
  const routes = new TrafficRoutes(layout, places, new Router(layout));
  const near = (box: Box, { x, y }: { x: number; y: number }) => x >= box.x - 5 && x <= box.x + box.w + 5 && y >= box.y - 1 && y <= box.y + box.h + 1;
  const id = (i: number) => `${pods[i]!.node}/${pods[i]!.name}`;

  it('has a route between any two Pods, hosts, components and clients', () => {
    const wrong: string[] = [];
    const ends = [id(0), id(1), id(workers), id(workers - 1), id(workers + 2), 'worker-2', 'client/kubectl', 'cp-1/kube-apiserver', 'worker-1/kubelet'];
    for (const source of ends) {
      for (const target of ends) {
        if (source === target || source === 'worker-2' && target === 'worker-2') continue;
        const route = routes.route(source, target);
        if (depth === 'far' && source.startsWith('worker-1/') && target.startsWith('worker-1/')) continue;
        if (!route) wrong.push(`${source} to ${target}`);
        else if (!near(routes.box(source)!, placeAt(route, 0))) wrong.push(`${source} to ${target} begins elsewhere`);
        else if (!near(routes.box(target)!, placeAt(route, 1))) wrong.push(`${source} to ${target} ends elsewhere`);
        else if (route.points.some(({ x, y }) => x < 0 || y < 0 || x > layout.width || y > layout.height)) wrong.push(`${source} to ${target} leaves the stage`);
      }
    }
    expect(wrong).toEqual([]);
  });

  it('has routes that cross no other Pod', () => {
    const boxes = places.places.filter(({ pod: { node } }) => node !== null);
    const crossed: string[] = [];
    for (const [a, b] of [[0, 1], [0, workers], [1, workers + 2], [workers * 2, 3]] as const) {
      const route = routes.route(id(a), id(b))!;
      for (const box of boxes) {
        if (box.pod === pods[a] || box.pod === pods[b]) continue;
        if (route.points.some(({ x, y }) => x > box.x + 1 && x < box.x + box.w - 1 && y > box.y + 1 && y < box.y + box.h - 1)) crossed.push(`${id(a)} to ${id(b)}: ${box.pod.name}`);
      }
    }
    expect(crossed).toEqual([]);
  });

  it('routes messages of a program in any container to the card of its Pod', () => {
    const program = { ...components.find((one) => one.id === 'worker-1/kubelet')!, id: id(0), name: pods[0]!.name };
    const beside = { ...program, id: `${id(0)}.registrar`, name: `${pods[0]!.name}.registrar` };
    const stage = fitStage(hosts, [...components, program, beside], { w: 1420, h: 916 }, depth);
    const ways = new TrafficRoutes(stage, placePods(stage, pods), new Router(stage));
    if (stage.hosts.find(({ name }) => name === 'worker-1')!.look === 'tile') return;
    for (const part of [program.id, beside.id]) {
      expect(ways.box(part)).toMatchObject({ pod: pods[0] });
      for (const other of ['worker-1/kubelet', 'cp-1/kube-apiserver']) {
        expect(near(ways.box(part)!, placeAt(ways.route(other, part)!, 1))).toBe(true);
        expect(near(ways.box(part)!, placeAt(ways.route(part, other)!, 0))).toBe(true);
      }
    }
  });

  it('gives a command the routes of its Pod, and components those of the router', () => {
    expect(routes.route(`${id(0)}:curl`, id(1))).toEqual(routes.route(id(0), id(1)));
    expect(routes.route('cp-1/kube-apiserver', 'cp-1/etcd')).toEqual(new Router(layout).route('cp-1/kube-apiserver', 'cp-1/etcd'));
  });
});
