import { describe, expect, it } from 'vitest';
import { CLOUD_MANAGER } from './folded';
import type { PodRecord } from '../../wire';
import { type Box, fitStage, hasRoomForAddress, layoutStage } from './layout';
import { placeAt, routeOf } from './path';
import { hasWorkloadPods, placePods, podMismatch, podLook, shortPodName } from './pods';
import { Router } from './routes';
import { topology } from './topology.fixture';
import { wiresOf } from './wires';

const ROOMS = [
  { w: 1077, h: 715 },
  { w: 1420, h: 916 },
];
/** With a terminal open below the stage, on a window of 1280 by 720. */
const LOW_ROOM = { w: 1077, h: 471 };
const CASES = [1, 2, 3, 4, 5].flatMap((control) => [1, 4, 7, 12, 50].flatMap((workers) => [0, 1, 3, 5, 7].map((external) => ({ control, workers, external }))));
const DEPTHS = ['near', 'far'] as const;

const overlaps = (a: Box, b: Box) => a.x < b.x + b.w - 0.5 && b.x < a.x + a.w - 0.5 && a.y < b.y + b.h - 0.5 && b.y < a.y + a.h - 0.5;
const inside = (a: Box, b: Box) => a.x >= b.x - 0.5 && a.y >= b.y - 0.5 && a.x + a.w <= b.x + b.w + 0.5 && a.y + a.h <= b.y + b.h + 0.5;
const firstOverlap = (boxes: Box[]) => boxes.flatMap((box, i) => boxes.slice(i + 1).filter((other) => overlaps(box, other)).map((other) => [box, other]))[0];

it('folds the control plane before it cuts off the workers', () => {
  const { hosts, components } = topology(3, 4, 0);
  const layout = fitStage(hosts, components, { ...LOW_ROOM, workloadPods: true, subject: 'control-plane' }, 'near');
  expect([layout.folded, layout.height]).toEqual([true, LOW_ROOM.h]);
});

describe.each([...ROOMS, LOW_ROOM])('in a window of $w by $h', (room) => {
  const cases = room === LOW_ROOM ? CASES.filter(({ workers }) => workers <= 4) : CASES;

  it.each(cases)('$control control planes, $workers workers, $external etcd hosts: nothing overlaps and everything is on the stage', (size) => {
    const { hosts, components } = topology(size.control, size.workers, size.external);
    for (const depth of DEPTHS) {
      const layout = fitStage(hosts, components, room, depth);
      const stage = { x: 0, y: 0, w: layout.width, h: layout.height };
      expect(layout.hosts).toHaveLength(hosts.length);
      expect(layout.hosts.filter((host) => !inside(host, stage))).toEqual([]);
      expect(firstOverlap([...layout.hosts.filter((host) => !host.away), ...layout.trays])).toBeUndefined();
      const captions = layout.captions.map(({ x, y }) => ({ x, y, w: 76, h: 22 }));
      expect(captions.filter((caption) => layout.hosts.some((host) => overlaps(caption, host)))).toEqual([]);
      expect(layout.components.size).toBe(components.length);
      const boxOf = new Map(layout.hosts.map((host) => [host.name, host]));
      const cards = [...layout.components.values()];
      expect(cards.filter((box) => !inside(box, boxOf.get(box.host)!))).toEqual([]);
      expect(firstOverlap(cards.filter((box) => !box.inTile))).toBeUndefined();
      // The minimum size at which a chip's text or icon is readable.
      expect(cards.filter((box) => !box.inTile && box.w / box.k < (box.folded ? 19 : 28))).toEqual([]);
      expect([...layout.podAreas].filter(([name, area]) => !inside(area, boxOf.get(name)!) || area.h / boxOf.get(name)!.k < 10)).toEqual([]);
    }
  });

  it.runIf(room !== LOW_ROOM)('shows common clusters, and the largest supported ones, at full size', () => {
    for (const [control, workers, external] of [[1, 1, 0], [3, 4, 0], [3, 4, 3], [5, 4, 7], [5, 50, 0], [3, 50, 0]] as const) {
      const { hosts, components } = topology(control, workers, external);
      const layout = fitStage(hosts, components, room, 'far');
      const scale = Math.min(room.w / layout.width, room.h / layout.height);
      expect(scale, `${control} control planes, ${workers} workers, ${external} etcd hosts`).toBeGreaterThan(0.999);
    }
  });

  it.each([1, 3, 5])('with a cloud and %i control planes: each has a card for the cloud controllers, and the cloud covers no line', (control) => {
    const { hosts, components } = topology(control, 4);
    const add = (host: string, name: string) => components.push({ ...components[0]!, id: `${host}/${name}`, host, name });
    hosts.push({ ...hosts.find(({ role }) => role === 'outside')!, name: 'cloud', order: 1 });
    add('cloud', 'cloud-api');
    for (const { name, role } of hosts) if (role === 'control-plane') add(name, CLOUD_MANAGER);
    const layout = fitStage(hosts, components, { ...room, workloadPods: true }, 'far');
    const cards = [...layout.components.values()].filter((box) => !box.inTile);
    expect(cards.filter(({ name }) => name === CLOUD_MANAGER)).toHaveLength(control);
    expect(firstOverlap([...cards, ...layout.podAreas.values()])).toBeUndefined();
    expect(cards.filter((box) => !inside(box, layout.hosts.find(({ name }) => name === box.host)!))).toEqual([]);
    const cloud = layout.components.get('cloud/cloud-api')!;
    expect([...layout.risers.values()].filter((x) => x > cloud.x && x < cloud.x + cloud.w)).toEqual([]);
  });

  it('leads the messages of a Pod on a control plane past the cards there', () => {
    const { hosts, components } = topology(3, 4);
    components.push({ ...components[0]!, id: 'cp-1/coredns', host: 'cp-1', name: 'coredns' });
    const layout = fitStage(hosts, components, room, 'far');
    const corners = new Router(layout).toTrunk(layout.components.get('cp-1/coredns')!)!;
    expect(Math.max(...corners.map(({ x }) => x))).toBeLessThan(layout.components.get('cp-1/etcd')!.x);
  });

  it('splits workers into pages before anything gets too small to read', () => {
    const { hosts, components } = topology(3, 200);
    const seen = new Set<string>();
    for (let page = 0, pages = 1; page < pages; page += 1) {
      const layout = fitStage(hosts, components, room, 'far', page);
      expect([layout.width / room.w, layout.height / room.h].every((share) => share < 1.02)).toBe(true);
      expect(layout.pager).toMatchObject({ page, all: 200 });
      pages = layout.pager!.pages;
      const shown = layout.hosts.filter(({ look, away }) => look === 'tile' && !away);
      expect(Math.min(...shown.map(({ w }) => w), ...shown.map(({ h }) => h * 2))).toBeGreaterThanOrEqual(84);
      for (const { name } of shown) seen.add(name);
    }
    expect(seen.size).toBe(200);
  });

  it('keeps the font size in a low window, where cards show less', () => {
    const { hosts, components } = topology(3, 4);
    const layout = fitStage(hosts, components, LOW_ROOM, 'far');
    expect(Math.min(LOW_ROOM.w / layout.width, LOW_ROOM.h / layout.height)).toBeGreaterThan(0.99);
    expect(layout.hosts.filter(({ look }) => look === 'worker')).toHaveLength(4);
  });

  it('does not depend on the order of hosts and components', () => {
    const { hosts, components } = topology(3, 12, 3);
    const one = fitStage(hosts, components, room, 'near');
    const other = fitStage([...hosts].reverse(), [...components].reverse(), room, 'near');
    const sorted = (layout: typeof one) => [...layout.components.values()].sort((a, b) => (a.id < b.id ? -1 : 1));
    expect(sorted(other)).toEqual(sorted(one));
    expect(fitStage(hosts, components, room, 'near')).toEqual(one);
  });

  it('places workers equally whether they are drawn as tiles or in detail', () => {
    const { hosts, components } = topology(3, 50);
    const far = fitStage(hosts, components, room, 'far');
    const near = fitStage(hosts, components, room, 'near');
    expect(far.nearScale).toBeGreaterThan(1.5);
    expect(near.nearScale).toBe(far.nearScale);
    const places = (layout: typeof far) => layout.hosts.map(({ name, x, y, w, h }) => ({ name, x, y, w, h }));
    expect(places(near)).toEqual(places(far));
    const worker = near.hosts.find((host) => host.look === 'worker')!;
    expect((worker.w * near.nearScale) / (worker.k * near.nearScale)).toBeGreaterThan(227);
    expect(fitStage(...args(topology(3, 4)), room, 'far').nearScale).toBe(1);
  });

  it.each(cases.filter(({ control, external }) => control !== 2 && control !== 4 && external !== 5))(
    '$control control planes, $workers workers, $external etcd hosts: every message has a route from its sender to its receiver',
    (size) => {
      const { hosts, components } = topology(size.control, size.workers, size.external);
      const some = components.filter(({ host }) => !/worker-([3-9]|[1-4].)$/.test(host));
      for (const depth of DEPTHS) {
        const layout = fitStage(hosts, components, room, depth);
        const router = new Router(layout);
        const near = (box: Box, x: number, y: number) => x >= box.x - 1 && x <= box.x + box.w + 1 && y >= box.y - 1 && y <= box.y + box.h + 1;
        const wrong: string[] = [];
        for (const source of some) {
          for (const target of some) {
            const route = router.route(source.id, target.id);
            const [from, to] = [layout.components.get(source.id)!, layout.components.get(target.id)!];
            const none = source === target || (from.inTile && from.host === to.host);
            if (none !== (route === null)) wrong.push(`${source.id} to ${target.id}`);
            if (!route) continue;
            const ends = [placeAt(route, 0), placeAt(route, 1)];
            if (!near(from, ends[0]!.x, ends[0]!.y)) wrong.push(`${source.id} to ${target.id} begins elsewhere`);
            if (!near(to, ends[1]!.x, ends[1]!.y)) wrong.push(`${source.id} to ${target.id} ends elsewhere`);
            if (route.points.some(({ x, y }) => x < 0 || y < 0 || x > layout.width || y > layout.height)) wrong.push(`${source.id} to ${target.id} leaves the stage`);
          }
        }
        expect(wrong).toEqual([]);
      }
    },
  );

  it('does not move the components of a host for a program in a container, and routes its messages', () => {
    const { hosts, components } = topology(3, 4);
    const program = { ...components.find(({ id }) => id === 'worker-2/kubelet')!, id: 'worker-2/my-scheduler-7d9f', name: 'my-scheduler-7d9f' };
    const [without, layout] = [components, [...components, program]].map((some) => fitStage(hosts, some, room, 'far'));
    for (const { id } of components) expect(layout!.components.get(id)).toEqual(without!.components.get(id));
    expect(layout!.components.get(program.id)!.inTile).toBe(true);
    const router = new Router(layout!);
    expect(router.route(program.id, 'lb/load-balancer')).not.toBeNull();
    expect(router.route('lb/load-balancer', program.id)).not.toBeNull();
  });

  it.each(cases)('$control control planes, $workers workers, $external etcd hosts: no permanent line crosses a card or text', (size) => {
    const { hosts, components } = topology(size.control, size.workers, size.external);
    for (const depth of DEPTHS) {
      const layout = fitStage(hosts, components, room, depth);
      const words: [string, Box][] = layout.captions.map(({ key, x, y }) => [key, { x, y: y + 2, w: key === 'controlPlane' ? 110 : 76, h: 18 }]);
      for (const box of layout.components.values()) if (!box.inTile) words.push([box.id, { x: box.x + 2, y: box.y + 2, w: box.w - 4, h: box.h - 4 }]);
      for (const box of layout.hosts) {
        if (box.look === 'tile') words.push([box.name, { x: box.x + 2, y: box.y + 2, w: box.w - 4, h: box.h - 4 }]);
        else if (['worker', 'control-plane', 'etcd'].includes(box.look)) words.push([box.name, { x: box.x + 12 * box.k, y: box.y + 10 * box.k, w: box.name.length * 9.6 * box.k, h: 20 * box.k }]);
      }
      const crossed = new Set<string>();
      for (const wire of wiresOf(layout, new Router(layout))) {
        for (let at = 0; at <= wire.route.length; at += 4) {
          const { x, y } = placeAt(wire.route, at / wire.route.length);
          for (const [name, box] of words) {
            if (x > box.x && x < box.x + box.w && y > box.y && y < box.y + box.h) crossed.add(`${wire.id} crosses ${name}`);
          }
        }
      }
      expect([...crossed].slice(0, 4).join()).toBe('');
    }
  });
});

function args({ hosts, components }: ReturnType<typeof topology>) {
  return [hosts, components] as const;
}

const pod = (i: number, node: string | null): PodRecord => ({
  type: 'pod', id: `pod/${i}`, uid: String(i), namespace: 'default', name: `web-5d9f8c7b6-${i}`, node, phase: 'Running', status: 'Running', ready: true,
  actual: 'running', running: 1, cpu_milli: 0, memory_bytes: 0, revision: '', tag: '', lost: false, terminating: false, ip: null, owner: 'ReplicaSet/web-5d9f8c7b6', containers: [], restarts: 0, created_ns: i, flow: 1, message: '', scheduler: 'default-scheduler', decision: null,
});

describe('Pods', () => {
  const { hosts, components } = topology(3, 4);
  const layout = layoutStage(hosts, components, ROOMS[0]!);
  const many = topology(3, 50);

  it.each([1, 4, 8, 20, 60])('%i on one node fit inside it, larger if there are few; those that do not fit are counted', (count) => {
    const { places, hidden } = placePods(layout, Array.from({ length: count }, (_, i) => pod(i, 'worker-1')));
    const area = layout.podAreas.get('worker-1')!;
    for (const place of places) expect(inside(place, area)).toBe(true);
    expect(places.length + (hidden.get('worker-1') ?? 0)).toBe(count);
    if (count <= 4) expect(['huge', 'large']).toContain(places[0]!.size);
  });

  it('are in the band above the workers while they have no node, and cover no line', () => {
    const { places } = placePods(layout, [pod(1, null), pod(2, null)]);
    expect(places).toHaveLength(2);
    for (const place of places) {
      for (const riser of layout.risers.values()) expect(riser < place.x || riser > place.x + place.w).toBe(true);
      for (const host of layout.hosts) expect(overlaps(place, host)).toBe(false);
    }
  });

  it.each(DEPTHS)('are all visible on fifty nodes, drawn %s', (depth) => {
    for (const room of ROOMS) {
      const stage = fitStage(many.hosts, many.components, room, depth);
      const pods = Array.from({ length: 500 }, (_, i) => pod(i, `worker-${1 + (i % 50)}`));
      const { places, tiles, hidden } = placePods(stage, pods);
      const dots = [...tiles.values()].flatMap((tile) => tile.dots);
      expect(places.length + dots.length).toBe(500);
      expect(hidden.size).toBe(0);
      const areas = [...stage.podAreas.values()];
      for (const { x, y } of dots) expect(areas.some((area) => inside({ x, y, w: 0, h: 0 }, area))).toBe(true);
      for (const [, tile] of tiles) expect(tile.pitch).toBeGreaterThanOrEqual(7.2);
    }
  });

  it('are shown on control planes too, except the static Pods of components', () => {
    const own = { ...pod(1, 'cp-1'), owner: 'Node/cp-1' };
    const guest = { ...pod(2, 'cp-1'), owner: 'DaemonSet/agent' };
    const names = new Set(['cp-1', 'cp-2', 'cp-3']);
    expect([hasWorkloadPods(names, [own]), hasWorkloadPods(names, [own, guest])]).toEqual([false, true]);
    for (const room of ROOMS) {
      const wide = fitStage(hosts, components, { ...room, workloadPods: true }, 'far');
      expect(wide.height / room.h).toBeLessThan(1.01);
      const { places } = placePods(wide, [own, guest]);
      expect(places.map((place) => place.pod)).toEqual([guest]);
      expect(places[0]!.size).toBe('line');
      const cards = [...wide.components.values()].filter((box) => box.host === 'cp-1' && !box.inTile);
      expect(cards.filter((box) => overlaps(box, places[0]!))).toEqual([]);
    }
  });

  it('are named after their owner and the end of their name', () => {
    expect(shortPodName(pod(7, null))).toEqual({ app: 'web', suffix: '7' });
    expect(shortPodName({ name: 'etcd-cp-1', owner: null })).toEqual({ app: 'etcd-cp-1', suffix: '' });
  });

  it('have a look for each state', () => {
    expect(podLook({ ...pod(1, null), phase: 'Pending', status: 'Pending', ready: false })).toBe('pending');
    expect(podLook({ ...pod(1, 'n'), phase: 'Pending', status: 'Pending', ready: false, actual: 'stopped' })).toBe('pending');
    expect(podLook({ ...pod(1, 'n'), phase: 'Pending', status: 'Pending', ready: false, actual: 'running' })).toBe('starting');
    expect(podLook({ ...pod(1, 'n'), phase: 'Pending', status: 'ContainerCreating', ready: false })).toBe('starting');
    expect(podLook({ ...pod(1, 'n'), status: 'CrashLoopBackOff', ready: false })).toBe('failed');
    expect(podLook({ ...pod(1, 'n'), terminating: true })).toBe('terminating');
    expect(podLook(pod(1, 'n'))).toBe('running');
  });

  it.each([
    ['a silent node', { lost: true, ready: false }, 'running', 'unheard'],
    ['a silent node from which it is being evicted', { lost: true, terminating: true }, 'running', 'unheard'],
    ['a host that nobody misses yet', { actual: 'off' }, 'off', 'unnoticed'],
    ['a host that is known to be down', { actual: 'off', lost: true, ready: false }, 'off', 'unheard'],
    ['a process that hangs', { actual: 'hung' }, 'hung', 'unnoticed'],
    ['containers that ended unseen', { actual: 'stopped' }, 'off', 'unnoticed'],
    ['a node that tells', {}, 'running', null],
  ] as const)('show their state on the host, and why the API server has another one: %s', (_, change, look, mismatch) => {
    const it = { ...pod(1, 'n'), ...change };
    expect([podLook(it), podMismatch(it)]).toEqual([look, mismatch]);
  });
});

it('positions on a route with rounded corners are evenly spaced', () => {
  const route = routeOf([{ x: 0, y: 0 }, { x: 100, y: 0 }, { x: 100, y: 100 }]);
  expect(route.length).toBeGreaterThan(180);
  expect(route.length).toBeLessThan(200);
  expect(placeAt(route, 0.25).y).toBe(0);
  expect(placeAt(route, 0.9)).toMatchObject({ x: 100, angle: 90 });
});

it.each(['full', 'low', 'folded'] as const)("has room for kubectl's address in a %s layout", (density) => {
  const { hosts, components } = topology(3, 4);
  expect(hasRoomForAddress(layoutStage(hosts, components, LOW_ROOM, 'near', density).components.get('client/kubectl')!, 'client')).toBe(true);
});
