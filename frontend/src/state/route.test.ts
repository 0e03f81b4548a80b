import { describe, expect, it } from 'vitest';
import { formatAddress, parseAddress } from './route.svelte';

describe('the address', () => {
  it.each([
    '#/',
    '#/raft',
    '#/events/logs?component=cp-1/etcd',
    '#/objects/history?object=object/deployments/default/web',
    '#/?message=12',
    '#/?component=cp-1/etcd',
    '#/stage?open=component:cp-1/etcd',
    '#/stage?open=pod:6f1c-22&host=worker-1',
  ])('%s is unchanged after parsing and formatting', (hash) => expect(formatAddress(parseAddress(hash))).toBe(hash));

  it('reads the opened card from an escaped address', () => {
    expect(parseAddress('#/?open=host%3Aworker-2').open).toEqual({ kind: 'host', id: 'worker-2' });
    expect(parseAddress('#/?open=host%3Aworker-2').view).toBe('stage');
  });

  it('leads to the Overview if it is unknown', () => {
    expect(parseAddress('#/nowhere?open=planet:mars')).toEqual({ view: 'overview', choice: null, open: null });
  });
});
