import { expect, test } from 'vitest';
import { leadingFlow } from './moments';
import { moment } from './moments.fixture';

const S = 1e9;

test('the latest flow leads, unless it belongs to the command whose Pod is followed', () => {
  const withPod = [moment(S), moment(S + 1e6, { flow: 2 }), moment(S + 9e6, { pod: 'a' })];
  expect(leadingFlow(withPod)).toBe(1);
  expect(leadingFlow([...withPod, moment(5 * S, { flow: 3 })])).toBe(3);
  expect(leadingFlow([...withPod, moment(1.5 * S, { flow: 3 })])).toBe(3);
});
