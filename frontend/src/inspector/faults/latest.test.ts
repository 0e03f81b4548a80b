import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Latest } from './latest';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('sends only the last of several quick changes, and one request at a time', async () => {
  const sent: number[] = [];
  let under = 0;
  const latest = new Latest(5);
  const choose = (value: number) =>
    latest.send(async () => {
      expect((under += 1)).toBe(1);
      await new Promise((resolve) => setTimeout(resolve, 20));
      sent.push(value);
      under -= 1;
    });
  void choose(1);
  void choose(2);
  void choose(3);
  await vi.advanceTimersByTimeAsync(15); // the request for 3 is in flight
  void choose(4);
  const done = choose(5);
  await vi.runAllTimersAsync();
  await done;
  expect(sent).toEqual([3, 5]);
});
