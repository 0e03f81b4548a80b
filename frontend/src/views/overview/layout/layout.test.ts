import { expect, it } from 'vitest';
import type { Rect } from '../../../pictures/figure/geometry';
import { courseOf } from './courses';
import { ALL_DETAILS, insideForStep, insideOf } from './inside';
import { type Layout, layoutOf, servicePlaces, type Shape, type Space } from './layout';
import { API } from './plane';
import { bottomOf, rect, rightOf } from './rects';
import { formsOf, NOBODY, seatingOf, slotRect } from './seats';
import { workersOnly } from './workersOnly';

let seed = 1;
const between = (low: number, high: number) => low + ((seed = (seed * 48271) % 2147483647) % (high - low + 1));
const NEAR = 1e-6;
const meet = (a: Rect, b: Rect) =>
  a.x + NEAR < rightOf(b) && b.x + NEAR < rightOf(a) && a.y + NEAR < bottomOf(b) && b.y + NEAR < bottomOf(a);
const isIn = (a: Rect, b: Rect) =>
  a.w >= 0 &&
  a.h >= 0 &&
  a.x > b.x - NEAR &&
  a.y > b.y - NEAR &&
  rightOf(a) < rightOf(b) + NEAR &&
  bottomOf(a) < bottomOf(b) + NEAR;
const misplaced = (all: Rect[], room: Rect) =>
  all.filter((one, at) => !isIn(one, room) || all.slice(at + 1).some((other) => meet(one, other)));
const firstWorker = ({ workers }: Layout) => [...workers.values()][0]!;

const space = (width: number, height: number, rem = 13): Space => ({ width, height, rem, isUpright: width < 500 });
const shape = (...sizes: number[]): Shape => ({
  zones: sizes.map((length, zone) => ({
    name: `z${zone}`,
    workers: Array.from({ length }, (_, at) => `w${zone}-${at}`),
  })),
  hasCloud: false,
  hasServices: true,
  isLesson: false,
});
const CASES = Array.from({ length: 200 }, (_, at): [Space, Shape] => [
  at % 5
    ? space(between(700, 2500), between(200, 1300), between(13, 17))
    : space(between(320, 480), between(300, 800), 15),
  {
    ...shape(...Array.from({ length: between(1, 4) }, () => between(1, [2, 8, 50][at % 3]!))),
    hasCloud: at % 7 === 0,
    isLesson: at % 4 === 0,
  },
]);

it('gives everything a place of its own on the map, and each worker one in its zone', () => {
  for (const [room, cluster] of CASES) {
    const layout = layoutOf(room, cluster);
    const { roles, workers, waiting, addons, outside, head, zones } = layout;
    const places = [
      ...roles.values(),
      ...workers.values(),
      waiting,
      addons,
      outside,
      head,
      layout.guests,
      layout.subject,
      ...(cluster.isLesson ? [] : [layout.labelsButton]),
      ...servicePlaces(layout, between(1, 30)),
    ];
    expect(misplaced(places, rect(0, 0, layout.width, layout.height))).toEqual([]);
    expect(workers.size).toBe(cluster.zones.flatMap((zone) => zone.workers).length);
    expect(
      zones.every((zone, at) => cluster.zones[at]!.workers.every((name) => isIn(workers.get(name)!, zone.rect))),
    ).toBe(true);
    expect(layout.em).toBeGreaterThanOrEqual(room.rem);
  }
});

it('keeps the Pods of a worker apart from its parts, notes and bars, and has room for all that a kubelet runs', () => {
  for (const each of CASES) {
    const { w, h } = firstWorker(layoutOf(...each));
    const { parts, pods, notes, bars, title } = insideOf({ w, h }, ALL_DETAILS);
    expect(misplaced([...Object.values(parts), pods, notes, bars, title], rect(0, 0, w, h))).toEqual([]);
    const forms = formsOf(pods, ALL_DETAILS.card).filter(({ capacity }) => capacity > 0);
    expect(forms.every((form) => isIn(slotRect(form, form.capacity - 1), { ...pods, x: 0, y: 0 }))).toBe(true);
    expect(forms.at(-1)!.capacity).toBeGreaterThan(110);
  }
});

it('keeps the arrangement when the panel and the terminal take room', () => {
  const order = (layout: Layout) => {
    const all = [...layout.workers.values()];
    return all
      .slice(1)
      .map(({ x, y }, at) =>
        [x - all[at]!.x, y - all[at]!.y].map((step) => (Math.abs(step) < NEAR ? 0 : Math.sign(step))),
      );
  };
  for (const [, cluster] of CASES)
    expect(order(layoutOf(space(700, 300), cluster))).toEqual(order(layoutOf(space(1195, 576), cluster)));
});

it('leads no arrow through another worker or role', () => {
  for (const each of CASES.slice(0, 60)) {
    const layout = layoutOf(...each);
    const plan = { ...layout, inside: insideOf(firstWorker(layout), ALL_DETAILS) };
    for (const name of layout.workers.keys()) {
      const { points } = courseOf(API, `${name}/kubelet`, plan)!;
      const pieces = points
        .slice(1)
        .map(({ x, y }, at) =>
          rect(
            Math.min(x, points[at]!.x),
            Math.min(y, points[at]!.y),
            Math.abs(x - points[at]!.x),
            Math.abs(y - points[at]!.y),
          ),
        );
      expect(
        [...layout.workers, ...layout.roles].filter(
          ([other, place]) => other !== name && pieces.some((piece) => meet(piece, place)),
        ),
      ).toEqual([]);
    }
  }
});

it.each([
  [2, 'full'],
  [10, 'brief'],
  [100, 'tile'],
])('fits twice %i workers into 1280x720: %s', (count, level) => {
  const layout = layoutOf(space(1195, 576), shape(count, count));
  expect([layout.scrolls, insideOf(firstWorker(layout), ALL_DETAILS).level]).toEqual([false, level]);
});

it('has type of 23 px in a lesson at 1280x720, and smaller type only within workers that need it', () => {
  const layout = layoutOf(space(1280, 612, 17), { ...shape(4), isLesson: true, hasServices: false });
  const insideWith = (cards: number, card = 7) =>
    insideForStep(firstWorker(layout), { ...ALL_DETAILS, bars: [], notes: 2, pods: 2.7, card, cards }, layout.em, 17);
  expect([layout.em, insideWith(1).scale]).toEqual([23, 1]);
  expect(formsOf(insideWith(4).pods, 7)[0]!.capacity).toBeGreaterThanOrEqual(4);
  expect(insideWith(100).scale * 23).toBeCloseTo(17);
  expect(insideWith(1, 20).cardLines).toBe(1);
});

it('takes the room for a question from the workers, and shrinks the rest only when they have none left', () => {
  const [whole, asked, crowded] = [612, 510, 450].map((height) =>
    layoutOf(space(1280, height, 17), { ...shape(4), isLesson: true, hasServices: false, workerHeight: 10 }),
  );
  expect([asked!.em, asked!.roles, firstWorker(asked!).y]).toEqual([whole!.em, whole!.roles, firstWorker(whole!).y]);
  expect(firstWorker(crowded!).h * crowded!.em).toBeGreaterThanOrEqual(10 * 17);
});

it('keeps room for the longest notes of a lesson that is studied alone', () => {
  const sizes = [520, 460, 400].map(
    (height) =>
      layoutOf({ ...space(1366, height, 15), leastHeight: 400 }, { ...shape(4), isLesson: true, workerHeight: 10 }).em,
  );
  expect(sizes).toEqual([17, 17, 17]);
});

it('beside a task, has a whole card for each of up to six Pods of a worker', () => {
  for (const [room] of CASES) {
    const [details, count] = [
      { ...ALL_DETAILS, parts: 'none' as const, notes: 2, card: 17, cardLines: between(0, 4) },
      between(0, 6),
    ];
    const layout = workersOnly(room, shape(between(1, 6)).zones[0]!.workers, details, count);
    expect(misplaced([layout.waiting, ...layout.workers.values()], rect(0, 0, layout.width, layout.height))).toEqual(
      [],
    );
    expect(
      formsOf(insideOf(firstWorker(layout), details).pods, details.card, 1, details.cardLines)[0]!.capacity,
    ).toBeGreaterThanOrEqual(count);
  }
});

const FORMS = formsOf({ w: 19, h: 8.3 }, ALL_DETAILS.card);

it('lets a Pod keep its slot while others come and go', () => {
  let [pods, seating] = [[] as string[], NOBODY];
  for (let step = 0; step < 2000; step += 1) {
    const [before, stayed] = [seating, pods.filter(() => between(0, 2 + (step % 40)) > 0)];
    pods = [...stayed, `pod-${step}`];
    seating = seatingOf(before, pods, FORMS);
    const slots = pods.map((pod) => seating.slots.indexOf(pod));
    expect(slots.every((slot) => slot >= 0 && slot < FORMS[seating.form]!.capacity)).toBe(true);
    if (seating.form === before.form)
      expect(slots.slice(0, -1)).toEqual(stayed.map((pod) => before.slots.indexOf(pod)));
  }
});

it('does not flicker between two levels, and makes room for the Pods that are expected', () => {
  let seating = NOBODY;
  const levels = [6, 7, 6, 7, 5, 4, 6].map((length) => {
    seating = seatingOf(
      seating,
      Array.from({ length }, (_, at) => `pod-${at}`),
      FORMS,
    );
    return FORMS[seating.form]!.level;
  });
  expect(levels).toEqual(['card', 'chip', 'chip', 'chip', 'chip', 'card', 'card']);
  expect(FORMS[seatingOf(NOBODY, ['a'], FORMS, 30).form]!.level).toBe('dot');
});
