import { describe, expect, it } from 'vitest';
import type { PodRecord } from '../../wire';
import { borderOf } from './border';
import { type Box, fitStage, UPRIGHT_WIDTH } from './layout';
import { placeAt } from './path';
import { placePods } from './pods';
import { Router } from './routes';
import { subjectOf } from './subject';
import { topology } from './topology.fixture';

/** A window of 1280 by 720: with the side panel, and while presenting. */
const WITH_PANEL = { w: 1077, h: 715 };
const PRESENTING = { w: 1205, h: 560 };
const { hosts, components } = topology(3, 4);
const pods = Array.from({ length: 8 }, (_, i) => ({ uid: String(i), name: `web-${i}`, node: 'worker-1', owner: null, created_ns: i }) as PodRecord);
const holds = (box: Box, x: number, y: number, margin = 0) => x >= box.x - margin && x <= box.x + box.w + margin && y >= box.y - margin && y <= box.y + box.h + margin;

describe('the control plane gives up its space', () => {
  it('only if nothing of it is a subject', () => {
    expect([subjectOf(['worker', 'load-balancer']), subjectOf(['worker', 'etcd']), subjectOf([undefined])]).toEqual(['workers', 'control-plane', null]);
  });

  it('to the workers', () => {
    const [usual, folded] = [null, 'workers' as const].map((subject) => fitStage(hosts, components, { ...WITH_PANEL, subject }, 'far'));
    expect([usual!.folded, folded!.folded]).toEqual([false, true]);
    expect(folded!.podAreas.get('worker-1')!.h).toBeGreaterThan(2 * usual!.podAreas.get('worker-1')!.h);
    expect(folded!.components.size).toBe(components.length);
  });

  it.each([WITH_PANEL, PRESENTING])('so that eight Pods keep their names in $w by $h', (room) => {
    for (const subject of [null, 'workers'] as const) {
      const layout = fitStage(hosts, components, { ...room, subject, mostPods: 8 }, 'far');
      expect(layout.height).toBeLessThanOrEqual(room.h + 0.5);
      expect(placePods(layout, pods).places.filter(({ size }) => size !== 'small' && size !== 'tiny')).toHaveLength(8);
    }
  });

  it.each([0, 3])('and its messages still lead from sender to receiver, with %i etcd hosts', (external) => {
    const cluster = topology(3, 4, external);
    const layout = fitStage(cluster.hosts, cluster.components, { ...WITH_PANEL, subject: 'workers' }, 'far');
    const router = new Router(layout);
    const boxes = [...layout.components.values()].filter(({ inTile }) => !inTile);
    expect(layout.folded).toBe(true);
    for (const from of boxes.filter(({ folded }) => folded)) {
      for (const to of boxes.filter((box) => box !== from)) {
        const [start, end] = [0, 1].map((share) => placeAt(router.route(from.id, to.id)!, share));
        expect(holds(from, start!.x, start!.y, 1) && holds(to, end!.x, end!.y, 1), `${from.id} to ${to.id}`).toBe(true);
      }
    }
  });

  it('on a phone, where the workers stand in two rows', () => {
    const layout = fitStage(hosts, components, { w: UPRIGHT_WIDTH, h: 800 }, 'far');
    const workers = layout.hosts.filter(({ look }) => look === 'worker');
    expect([layout.width, workers.length, new Set(workers.map(({ y }) => y)).size]).toEqual([UPRIGHT_WIDTH, 4, 2]);
  });
});

it('a border across the stage has exactly the hosts of one side within it', () => {
  const layout = fitStage(hosts, components, WITH_PANEL, 'far');
  const inside = ['cp-2', 'cp-3', 'worker-4'];
  const { boxes } = borderOf(inside, layout.hosts, layout);
  for (const { name, x, y, w, h } of layout.hosts) {
    const corners = [[x + 1, y + 1], [x + w - 1, y + 1], [x + 1, y + h - 1], [x + w - 1, y + h - 1]] as const;
    expect(corners.map((corner) => boxes.some((box) => holds(box, ...corner))), name).toEqual(Array(4).fill(inside.includes(name)));
  }
});
