import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { eachFrame } from './frames';

let frames: FrameRequestCallback[] = [];
const inputs = new Map<string, (event: { type: string }) => void>();
/** Simulates a frame of the browser: calls the frame callbacks, but not yet the work for after the frame. */
const draw = (now: number) => frames.splice(0).forEach((callback) => callback(now));

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'], now: 0 });
  vi.stubGlobal('requestAnimationFrame', (callback: FrameRequestCallback) => frames.push(callback));
  vi.stubGlobal('cancelAnimationFrame', () => (frames = []));
  vi.stubGlobal('addEventListener', (name: string, listener: () => void) => inputs.set(name, listener));
  vi.stubGlobal('removeEventListener', (name: string) => inputs.delete(name));
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('calls back after each frame with the time since the last one', () => {
  const seen: number[] = [];
  const stop = eachFrame((wallMs) => {
    seen.push(wallMs);
    return 0;
  });
  draw(10);
  expect(seen).toEqual([]);
  vi.runAllTimers();
  expect(seen).toEqual([10]);
  draw(27);
  vi.runAllTimers();
  expect(seen).toEqual([10, 17]);
  draw(44);
  stop();
  vi.runAllTimers();
  draw(60);
  expect(seen).toEqual([10, 17]);
});

it('waits between frames while nothing moves, until there is an input', () => {
  let count = 0;
  const stop = eachFrame(() => {
    count += 1;
    return 90;
  });
  const next = (now: number) => {
    draw(now);
    vi.advanceTimersByTime(1);
    return [count, frames.length];
  };
  next(0);
  expect(next(1)).toEqual([2, 0]);
  vi.advanceTimersByTime(90);
  expect(frames.length).toBe(1);
  expect(next(92)).toEqual([3, 0]);
  inputs.get('keydown')!({ type: 'keydown' });
  expect(frames.length).toBe(1);
  expect(next(100)).toEqual([4, 1]);
  stop();
  expect([frames.length, inputs.size]).toEqual([0, 0]);
});

it('draws four frames a second while the user does nothing, and ten again when the pointer moves', () => {
  let count = 0;
  const stop = eachFrame(() => {
    count += 1;
    return 90;
  });
  const framesIn = (ms: number) => {
    const before = count;
    for (let passed = 0; passed < ms; passed += 10) {
      draw(performance.now());
      vi.advanceTimersByTime(10);
    }
    return count - before;
  };
  framesIn(6000);
  expect(framesIn(2000)).toBeLessThanOrEqual(9);
  inputs.get('pointermove')!({ type: 'pointermove', buttons: 0 } as { type: string });
  expect(framesIn(2000)).toBeGreaterThanOrEqual(18);
  stop();
});
