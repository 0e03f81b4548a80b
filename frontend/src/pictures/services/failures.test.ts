import { expect, it } from 'vitest';
import type { DowntimeRecord } from '../../wire';
import { failedSinceUp } from './services';

const downtime = (from_ns: number, until_ns: number | null, failed: number) =>
  ({ from_ns, until_ns, failed }) as DowntimeRecord;

it('counts failed requests across the states of one outage, but not those of an earlier one', () => {
  const over = [downtime(1, 2, 100), downtime(5, 8, 36)];
  expect([failedSinceUp(over), failedSinceUp([...over, downtime(8, null, 4)])]).toEqual([0, 40]);
});
