/** Which countdowns the page draws. */
import { store, type Tables } from '../state/store.svelte';
import type { WaitRecord } from '../wire';
import { player } from './player.svelte';

/**
 * The timer of a Pod or a host. Any late heartbeat starts a countdown to NotReady, so a prepared step shows one only if it is
 * about losing that node, or asks for countdowns.
 */
export function shownWait(address: string, tables: Tables = store): WaitRecord | undefined {
  const wait = tables.table('wait').get(`wait/${address}`);
  if (wait?.kind !== 'not-ready' || !store.prepared || player.focus?.marks.includes('part:countdowns')) return wait;
  const name = address.slice('host:'.length);
  const isLost = (each: Tables) =>
    [...each.table('host').values()].some((host) => host.name === name && !host.up) ||
    each.table('node').get(`node/${name}`)?.ready === 'Unknown';
  return store.stepTables.some(isLost) ? wait : undefined;
}
