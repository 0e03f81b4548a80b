import { expect, test } from 'vitest';
import type { MomentRecord } from '../wire';
import { beginningOf, Delay, leadingFlow, momentAt } from './moments';
import { moment } from './moments.fixture';

const S = 1e9;
const FRAME_MS = 100;

/** The run goes on in real time from `fromNs`. Returns the moment of each frame, until the screen has caught up. */
function play(delay: Delay, moments: MomentRecord[], fromNs: number, frames = 200): (number | undefined)[] {
  const shown = [];
  for (let frame = 1; frame <= frames; frame += 1) {
    delay.advance(moments, fromNs + frame * FRAME_MS * 1e6, FRAME_MS, (ns, ms) => ns + ms * 1e6);
    if (delay.ns === null) break;
    shown.push(momentAt(moments, delay.ns)?.from_ns);
  }
  return shown;
}

test('each moment gets its time, in order, and then the screen catches up', () => {
  const delay = new Delay();
  const moments = [moment(S), moment(S + 1000), moment(S + 5e6)];
  const shown = play(delay, moments, S);
  expect(shown.slice(0, 30)).toEqual(moments.flatMap(({ from_ns }) => Array<number>(10).fill(from_ns)));
  expect(shown.length).toBeLessThan(42);
  expect(play(delay, moments, 10 * S)).toEqual([]);
  delay.replay(moments[0]!);
  expect(new Set(play(delay, moments, 600 * S).filter(Boolean))).toEqual(
    new Set(moments.map(({ from_ns }) => from_ns)),
  );
});

test('catching up skips the rest of the flow, but not the next action', () => {
  const delay = new Delay();
  const moments = [moment(S), moment(2 * S), moment(9 * S, { flow: 2, source: 'kubectl' })];
  play(delay, moments, S, 3);
  delay.catchUp(1.5 * S);
  expect(play(delay, moments, 2 * S)).toEqual([]);
  expect(play(delay, moments, 9 * S)[0]).toBe(9 * S);
});

test('a later action ends the animation, unless it belongs to the command whose Pod is followed', () => {
  const withPod = [moment(S), moment(S + 1e6, { flow: 2 }), moment(S + 9e6, { pod: 'a' })];
  expect(leadingFlow(withPod)).toBe(1);
  expect(leadingFlow([...withPod, moment(5 * S, { flow: 3 })])).toBe(3);
  expect(leadingFlow([...withPod, moment(1.5 * S, { flow: 3 })])).toBe(3);
  const crashed = [...withPod, moment(1.3 * S, { flow: 3, kind: 'fault', ms: 0 })];
  expect(play(new Delay(), crashed, S)).toHaveLength(2);
});

test('an election is shown again from its fault, an eviction from its first message', () => {
  const fault = moment(S, { kind: 'fault', ms: 0 });
  const [vote, message] = [moment(2 * S, { kind: 'vote', flow: 2 }), moment(300 * S)];
  expect([[fault], [fault, vote], [fault, message]].map(beginningOf)).toEqual([
    null,
    { flow: 2, from_ns: S },
    { flow: 1, from_ns: 300 * S },
  ]);
});

test('a step goes to the end of one moment after the other, and what the cluster does by itself does not interrupt', () => {
  const [delay, moments] = [new Delay(), [moment(S, { source: 'kubectl' }), moment(2 * S)]];
  play(delay, moments, 3 * S, 2);
  play(delay, [...moments, moment(4 * S, { flow: 2 })], 5 * S, 1);
  expect([1, 2, 3].map(() => delay.step(moments) && delay.ns)).toEqual([
    ...moments.map(({ to_ns }) => to_ns - 1),
    false,
  ]);
});
