import { describe, expect, it } from 'vitest';
import { groupsOf } from './splitting';

describe('the groups of a partition', () => {
  const hosts = ['cp-1', 'cp-2', 'worker-1'];

  it('puts all hosts in one group by default, and unassigned hosts in the first group', () => {
    expect(groupsOf(hosts, {})).toEqual([hosts]);
    expect(groupsOf(hosts, { 'cp-2': 1 })).toEqual([['cp-1', 'worker-1'], ['cp-2']]);
  });

  it('leaves out empty groups and removed hosts', () => {
    expect(groupsOf(hosts, { 'cp-1': 2, 'cp-2': 2, 'worker-1': 1, gone: 0 })).toEqual([['worker-1'], ['cp-1', 'cp-2']]);
  });
});
