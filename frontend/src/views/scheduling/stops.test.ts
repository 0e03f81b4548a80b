import { describe, expect, it } from 'vitest';
import { aDecision } from '../../parts/decision/decision.fixture';
import { settings } from '../../settings/settings.svelte';
import type { BindingRecord, PlacementRecord } from '../../wire';
import { stopsOf } from './stops';

const BINDING: BindingRecord = { type: 'binding', id: 'binding/9', decision: 'decision/9', pod: 'default/web', node: 'worker-3', state: 'bound', message: '', requested_ns: 50, answered: 12, answered_ns: 90, stored_ns: 70, revision: 44 };
const waits = [{ plugin: 'Gatekeeper', until_ns: 30_000_000_010 }];
const phase = (point: PlacementRecord['phases'][number]['point'], code: string, ended_ns: number | null, more = {}) => ({ point, code, began_ns: 10, ended_ns, plugin: '', reasons: [], waits: [], ...more });
const way = (phases: PlacementRecord['phases'], state: PlacementRecord['state'] = 'bound'): PlacementRecord => ({ type: 'placement', id: 'placement/9', decision: 'decision/9', pod: 'default/web', node: 'worker-3', state, phases });

describe('the way from a decision to its binding', () => {
  it('has a step for each extension point with plugins, and for the API server', () => {
    settings.language = 'en';
    const stops = stopsOf(aDecision(), way([phase('Reserve', 'Success', 10), phase('Permit', 'Wait', 11, { waits }), phase('WaitOnPermit', 'Success', 40), phase('PreBind', 'Success', 49), phase('PostBind', 'Success', 95)]), BINDING);
    expect(stops.map((one) => one.text)).toEqual(['Reserve', 'Permit', 'waiting on Permit', 'PreBind', 'request sent to the API server', 'stored in etcd, revision 44', 'confirmed to the scheduler', 'PostBind']);
    expect(stops[1]!.detail).toBe('Gatekeeper, up to 30\u00a0s');
    expect(stops.every((one) => !one.bad)).toBe(true);
  });

  it('names the plugin that failed, and shows that the reservation was undone', () => {
    const stops = stopsOf(aDecision(), way([phase('Reserve', 'Success', 10), phase('PreBind', 'Error', 20, { plugin: 'VolumeBinding', reasons: ['timed out'] }), phase('Unreserve', 'Success', 21)], 'given-back'), undefined);
    expect(stops.map((one) => [one.text, one.detail, one.bad])).toEqual([['Reserve', '', false], ['PreBind', 'VolumeBinding: timed out', true], ['Unreserve', '', false]]);
  });

  it('names the plugin that makes a Pod wait', () => {
    const [, , last] = stopsOf(aDecision(), way([phase('Reserve', 'Success', 10), phase('Permit', 'Wait', 11, { waits }), phase('WaitOnPermit', '', null, { waits })], 'waiting'), undefined);
    expect([last!.ns, last!.detail]).toEqual([null, 'Gatekeeper, up to 30\u00a0s']);
  });
});
