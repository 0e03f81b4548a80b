import { expect, test } from 'vitest';
import type { MomentRecord, StoryRecord } from '../wire';
import { moment } from './moments.fixture';
import { momentsOf, readingTimeMs, stepAt, storyAt } from './stories';
import { story } from './stories.fixture';
import { type Screen, StoryPlayer } from './storyPlayer';

const S = 1e9;
const FRAME_MS = 100;
const READING_MS = 3000;

class Viewer {
  readonly player = new StoryPlayer();
  readonly stories = new Map<string, StoryRecord>();
  readonly screen: Screen;
  liveNs = 0;

  constructor(moments: MomentRecord[] = []) {
    const recorded = (ns: number, ms: number) => Math.max(ns, Math.min(this.liveNs, ns + ms * 1e6));
    this.screen = { moments, recorded, readingMs: () => READING_MS };
    this.watch(FRAME_MS);
  }

  /** Returns for how long each step was on the screen, in order. The run goes on at `rate`. */
  watch(ms: number, rate = 1): [string, number][] {
    const shown: [string, number][] = [];
    for (let spent = 0; spent < ms; spent += FRAME_MS) {
      this.liveNs += FRAME_MS * 1e6 * rate;
      const latest = storyAt(this.stories.values(), this.liveNs);
      this.player.advance(this.stories, latest, this.liveNs, FRAME_MS, this.screen);
      const told = this.stories.get(this.player.story) ?? latest;
      const name = told ? `${told.flows[0]}.${stepAt(told, this.player.ns ?? this.liveNs) + 1}` : '';
      if (shown.at(-1)?.[0] !== name) shown.push([name, 0]);
      shown.at(-1)![1] += FRAME_MS;
    }
    return shown;
  }

  tell(told: StoryRecord): StoryRecord {
    this.stories.set(told.id, told);
    return told;
  }
}

test('a sentence stays for two seconds, or as long as subtitles would', () => {
  const times = [
    readingTimeMs('Done.', 'en'),
    readingTimeMs('x'.repeat(100), 'en'),
    readingTimeMs('가'.repeat(60), 'ko'),
  ];
  expect(times.map(Math.round)).toEqual([2000, 5000, 5000]);
});

test.each([1, 100, 10_000])('every step is read before the screen catches up with a run at %d times', (rate) => {
  const viewer = new Viewer();
  viewer.tell(story(1, [S / 10 + 5, S / 10 + 1005, S / 10 + 2005, 9 * S, 9 * S + 1000]));
  const shown = viewer.watch(40_000, rate);
  expect(shown.map(([name]) => name)).toEqual(['1.1', '1.2', '1.3', '1.4', '1.5']);
  expect(Math.min(...shown.map(([, ms]) => ms))).toBeGreaterThanOrEqual(READING_MS - FRAME_MS);
  expect(viewer.player.ns).toBeNull();
});

test('a step waits for its animation, and what lies between steps is not played', () => {
  const [own, between] = [moment(S, { ms: 5000 }), moment(S + 1000, { ms: 9000 })];
  const viewer = new Viewer([own, between]);
  const told = viewer.tell(story(1, [S, S + 2000]));
  expect(momentsOf(told, [own, between])).toEqual([own]);
  const [, first] = viewer.watch(20_000);
  expect(Math.round(first![1] / 1000)).toBe(5);
});

test('a newer action takes over at once, and End skips only the rest of one story', () => {
  const viewer = new Viewer();
  viewer.tell(story(1, [S / 5, S / 5 + 1000, S / 5 + 2000]));
  viewer.tell(story(2, [2 * S, 2 * S + 1000, 2 * S + 2000]));
  viewer.tell(story(3, [5 * S, 5 * S + 1000]));
  expect(viewer.watch(3000).map(([name]) => name)).toEqual(['1.1', '2.1']);
  viewer.player.stop();
  expect(viewer.watch(9000).map(([name]) => name)).toEqual(['2.3', '3.1', '3.2']);
});

test('an older story is replayed to its end, whatever began meanwhile, and then the present is back', () => {
  const viewer = new Viewer();
  const older = viewer.tell(story(1, [S, 3 * S]));
  viewer.tell(story(2, [2 * S]));
  viewer.watch(20_000);
  viewer.player.play(older);
  expect(viewer.watch(20_000).map(([name]) => name)).toEqual(['1.1', '1.2', '2.1']);
});

test('a follower leaves a step only when the presenter has', () => {
  const viewer = new Viewer();
  const told = viewer.tell(story(1, [S / 5, S / 5 + 1000, S / 5 + 2000]));
  viewer.player.lead = { story: told.id, index: 1 };
  expect(viewer.watch(20_000).at(-1)![0]).toBe('1.2');
});

test('with a goal, nothing waits to be read, and the screen stops at the end of that step', () => {
  const { player, screen } = Object.assign(new Viewer(), { liveNs: 60 * S });
  const told = story(1, [S, 40 * S, 50 * S]);
  let [ns, frames] = [S + 999, 0];
  player.enter(told, ns);
  for (player.goal = 1; !player.hasArrived(told, ns); frames += 1) ns = player.walk(told, ns, FRAME_MS, screen);
  expect([ns, frames * FRAME_MS < 5000]).toEqual([40 * S + 999, true]);
});
