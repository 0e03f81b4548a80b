import { expect, test } from 'vitest';
import type { OfferGroup } from '../../wire';
import { groupsOf } from './groups';

const [SERVICE, DEPLOYMENT] = ['object/services/shop/cart', 'object/deployments/shop/cart'];
const offered = [
  { of: SERVICE, kind: 'Service', offers: [], running: [] },
  { of: DEPLOYMENT, kind: 'Deployment', offers: [], running: [] },
] as unknown as OfferGroup[];
const keysFor = (id: string) => groupsOf({ kind: 'object', id }, offered).map(({ key }) => key);

test('a Service offers the actions of its Deployment too', () => {
  expect(keysFor(SERVICE)).toEqual([`object ${SERVICE}`, `object ${DEPLOYMENT}`]);
});

test("a Deployment is listed once while the offers are still its Service's", () => {
  expect(keysFor(DEPLOYMENT)).toEqual([`object ${DEPLOYMENT}`]);
});
