import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { SiteState } from '../messages';
import { ClassLink } from './classLink.svelte';
import { isWeak, SLOW_START_S } from './device';
import { keep } from './kept';

vi.mock('../link.svelte', () => ({
  SiteLink: class {
    state: SiteState = { phase: 'loading', share: 0 };
    hasEnded = false;
    stop = () => (this.hasEnded = true);
    wake = () => undefined;
  },
}));

const page = { hidden: false };
let events: EventTarget;

beforeEach(() => {
  const items = new Map<string, string>();
  [events, page.hidden] = [new EventTarget(), false];
  vi.useFakeTimers();
  vi.stubGlobal('sessionStorage', { getItem: (name: string) => items.get(name) ?? null, setItem: items.set.bind(items), removeItem: items.delete.bind(items) });
  vi.stubGlobal('navigator', { userAgent: 'iPhone', hardwareConcurrency: 4 });
  vi.stubGlobal('document', page);
  vi.stubGlobal('addEventListener', events.addEventListener.bind(events));
  vi.stubGlobal('fetch', () => new Promise(() => {}));
  keep({ usesServer: undefined });
});
afterEach(() => (vi.useRealTimers(), vi.unstubAllGlobals()));

function started(state: SiteState, seconds: number): ClassLink {
  const link = new ClassLink('');
  link.start().state = state;
  vi.advanceTimersByTime(seconds * 1000);
  return link;
}

const verdict = ({ usesServer, weakness }: ClassLink) => [usesServer, weakness];

it.each([
  ['Android', 8, 1, true],
  ['Android', 4, 4, false],
  ['Android', 4, undefined, true],
  ['Android', 8, undefined, false],
  ['iPhone', 4, undefined, false],
  ['Windows', 2, undefined, false],
])('%s with %i cores and %s GB is weak: %s', (userAgent, hardwareConcurrency, deviceMemory, weak) => {
  expect(isWeak({ userAgent, hardwareConcurrency, deviceMemory })).toBe(weak);
});

it('a slow start is given up, also for the next page in this tab', () => {
  const link = started({ phase: 'starting' }, SLOW_START_S);
  expect([...verdict(link), link.own!.hasEnded]).toEqual([true, 'slow', true]);
  expect(verdict(new ClassLink(''))).toEqual([true, null]);
});

it.each<SiteState>([{ phase: 'loading', share: 0.5 }, { phase: 'restoring', share: 0.5 }, { phase: 'live' }])('time in $phase does not count', (state) => {
  expect(verdict(started(state, 2 * SLOW_START_S))).toEqual([false, null]);
});

it('time in the background does not count', () => {
  page.hidden = true;
  expect(verdict(started({ phase: 'starting' }, 2 * SLOW_START_S))).toEqual([false, null]);
});

it('a student who has chosen the browser may wait', () => {
  keep({ usesServer: false });
  expect(verdict(started({ phase: 'starting' }, 2 * SLOW_START_S))).toEqual([false, null]);
});

it('after a crash the tab uses the server, until the student chooses again', () => {
  keep({ usesServer: false });
  started({ phase: 'live' }, 1);
  expect(verdict(new ClassLink(''))).toEqual([true, 'crashed']);
  const next = new ClassLink('');
  expect(verdict(next)).toEqual([true, null]);
  next.choose(false);
  expect(verdict(new ClassLink(''))).toEqual([false, null]);
});

it.each(['pagehide', 'visibilitychange'])('a page that ends after %s has not crashed', (name) => {
  started({ phase: 'live' }, 1);
  page.hidden = name === 'visibilitychange';
  events.dispatchEvent(new Event(name));
  vi.advanceTimersByTime(5000);
  expect(verdict(new ClassLink(''))).toEqual([false, null]);
});
