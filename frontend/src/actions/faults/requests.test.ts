import { beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { until } from '../../model/until.fixture';
import { fault, undo } from '../actions';
import { faultsFor } from '../menus/faultActions';
import { undoOffer } from '../../state/undoOffer.svelte';
import { api } from '../../state/api';
import { settings } from '../../settings/settings.svelte';
import { store } from '../../state/store.svelte';
import type { AnyRecord, FaultRecord, RecordSnapshot } from '../../wire';
import { activeFaults, faultText } from './active';
import { definitions } from '../../state/definitions.svelte';
import { DEFINITIONS } from './faults.fixture';
import { undoOf, watchText } from './requests';

const host = (name: string) => ({ type: 'host', id: `host/${name}`, name, role: 'etcd', order: 0, up: true }) as AnyRecord;
const process = (id: string, state = 'running') => ({ type: 'component', id, host: id.split('/')[0], name: id.split('/')[1], state }) as AnyRecord;
const broken = (fault: string, subject: string, given: FaultRecord['arguments']) => ({ type: 'fault', id: `fault/${fault}/${subject}`, fault, subject, arguments: given }) as AnyRecord;

let run = 0;
/** Loads these records into the store. */
function show(...records: AnyRecord[]): void {
  run += 1;
  store.take({
    type: 'snapshot', seq: 0, run: { id: `faults-${run}`, branch: 'main', horizon_ns: 0 }, now_ns: 0, records, messages: [], marks: [], pace: { mode: 'fastest', paused: false, factor: 1, rate: 0, focus: null, waiting_requests: 0, every_message: false }, branches: [],
  } as unknown as RecordSnapshot);
  store.frame(50);
}

// Actions go to the run on the screen; here there is only one.
vi.mock('../branches', async (original) => ({
  ...(await original<typeof import('../branches')>()),
  inThePresent: (act: (run: typeof api) => unknown) => act(api),
}));
vi.mock('../../state/api', async (original) => {
  const made = await original<typeof import('../../state/api')>();
  return { ...made, apiOf: () => made.api };
});

beforeAll(() => definitions.set(DEFINITIONS));
beforeEach(() => {
  settings.language = 'en';
  show(host('a'), host('b'), process('a/etcd'), process('b/kubelet'));
});
const ids = (choice: Parameters<typeof faultsFor>[0]) => faultsFor(choice).map((action) => action.id);

it('expects nothing of a cluster that has no quorum', () => {
  const what = { en: 'Nothing can be written.', ko: '' };
  const crash = { fault: 'crash-process', component: 'b/kubelet' };
  const usual = watchText(crash);
  show(host('b'), process('b/kubelet'), { type: 'outage', id: 'outage/quorum', kind: 'quorum', what } as AnyRecord);
  expect([usual.includes(what.en), watchText(crash).includes(what.en)]).toEqual([false, true]);
});

const worker = (name: string, unschedulable: boolean, ...taints: string[]) => [
  { ...host(name), role: 'worker' } as AnyRecord,
  { type: 'node', id: `node/${name}`, name, host: name, ready: 'True', unschedulable, taints } as unknown as AnyRecord,
];

it('expects evictions after a crash although a drain is blocked', () => {
  const drain = { type: 'outage', id: 'outage/eviction', kind: 'eviction', is_of_drain: true, what: { en: 'Not drained.', ko: '' } } as AnyRecord;
  show(...worker('a', true), ...worker('b', false), drain);
  expect(watchText({ fault: 'crash-host', host: 'a' })).not.toContain('Not drained.');
});

it('expects no new Pods when the last open worker goes', () => {
  show(...worker('a', false), ...worker('b', true));
  const [ofLast, ofClosed] = ['a', 'b'].map((name) => watchText({ fault: 'crash-host', host: name }));
  expect([ofLast!.includes('no other worker'), ofClosed!.includes('no other worker')]).toEqual([true, false]);
});

it('undoes a fault with the arguments that the repair accepts', () => {
  expect(undoOf({ fault: 'slow-disk', host: 'a', extra_ms: 5 })).toEqual({ fault: 'heal-slow-disk', host: 'a' });
  expect(undoOf({ fault: 'cut-link', host: 'a', peer: 'b', one_way: true })).toEqual({ fault: 'heal-cut-link', host: 'a', peer: 'b' });
  expect(undoOf({ fault: 'partition', groups: [['a'], ['b']] })).toEqual({ fault: 'heal-partition', groups: [['a'], ['b']] });
  expect([undoOf({ fault: 'heal-slow-disk', host: 'a' }), undoOf({ fault: 'slow-disk', host: 'a', extra_ms: 0 })]).toEqual([null, null]);
});

it('says what to watch, with the text for the specific target if there is one', () => {
  expect(watchText({ fault: 'crash-process', component: 'a/etcd' })).toBe('watch the election');
  expect(watchText({ fault: 'crash-process', component: 'b/kubelet' })).toBe('watch who notices');
  expect(watchText({ fault: 'cut-link', host: 'a', peer: 'b', one_way: true })).toBe('watch one side');
  expect(watchText({ fault: 'slow-disk', host: 'a', extra_ms: 0 })).toBe('');
});

it('offers the possible faults of a target, and repairs for its active ones', () => {
  expect(ids({ kind: 'host', id: 'a' })).toEqual(['crash-host', 'fill-disk', 'tear-disk', 'tear-disk-2', 'isolate', 'cut-link-b']);
  expect(ids({ kind: 'host', id: 'b' })).toEqual(['crash-host', 'fill-disk', 'isolate', 'cut-link-a']);
  expect(ids({ kind: 'component', id: 'a/etcd' })).toEqual(['crash-process', 'hang-process', 'restart-process', 'crash-host', 'isolate']);
  show(host('a'), host('b'), process('a/etcd', 'crashed'), broken('crash-process', 'a/etcd', { component: 'a/etcd' }), broken('fill-disk', 'a', { host: 'a' }), broken('cut-link', 'a|b', { host: 'a', peer: 'b' }));
  expect(ids({ kind: 'component', id: 'a/etcd' })).toEqual(['restart-process', 'crash-host', 'isolate']);
  expect(ids({ kind: 'host', id: 'a' })).toEqual(['crash-host', 'tear-disk', 'tear-disk-2', 'heal-fill-disk', 'isolate', 'heal-cut-link-b']);
  expect(faultsFor({ kind: 'link', id: 'link/a|b' }).map((action) => action.label)).toEqual(['join b']);
});

it('offers nothing for a deleted machine or its components', () => {
  show({ ...host('a'), up: false, deleted: true } as AnyRecord, host('b'), process('a/etcd', 'crashed'));
  expect([ids({ kind: 'host', id: 'a' }), ids({ kind: 'component', id: 'a/etcd' })]).toEqual([[], []]);
});

it('offers to end the isolation of a host instead of isolating it again', () => {
  const cut = (b: string) => ({ type: 'link', id: `link/a|${b}`, a: 'a', b, cut: 'both' }) as AnyRecord;
  const isolation = (id: string) => ids({ kind: 'host', id }).filter((action) => ['isolate', 'heal-partition'].includes(action));
  show(host('a'), host('b'), host('c'), cut('b'), cut('c'), broken('partition', 'a / b,c', { groups: [['a'], ['b', 'c']] }));
  expect([isolation('a'), isolation('b')]).toEqual([['heal-partition'], ['isolate']]);
});

it('describes a fault with its amount', () => {
  show(host('a'), broken('slow-disk', 'a', { host: 'a', extra_ms: 50 }), broken('cut-link', 'a|b', { host: 'a', peer: 'b' }));
  expect(activeFaults().map(faultText)).toEqual(['a: slow-disk (+50\u00a0ms)', 'a – b: cut-link']);
});

it('does not undo a fault that is already repaired, which would restart a running process', async () => {
  const sent = vi.spyOn(api, 'fault').mockResolvedValue(undefined as never);
  const repaired = [
    [{ fault: 'crash-process', component: 'a/etcd' }, { fault: 'restart-process', component: 'a/etcd' }],
    [{ fault: 'cut-link', host: 'b', peer: 'a' }, { fault: 'heal-cut-link', host: 'a', peer: 'b' }],
    [{ fault: 'slow-disk', host: 'a', extra_ms: 5 }, { fault: 'slow-disk', host: 'a', extra_ms: 0 }],
    [{ fault: 'fill-disk', host: 'a' }, { fault: 'heal-all' }],
  ] as const;
  for (const [broke, repair] of repaired) {
    await fault(broke);
    expect(undoOffer.current).not.toBeNull();
    await fault(repair);
    expect(undoOffer.current).toBeNull();
    undo();
    expect(sent).toHaveBeenLastCalledWith(repair);
  }
  await fault({ fault: 'fill-disk', host: 'a' });
  await fault({ fault: 'heal-fill-disk', host: 'b' });
  expect(undoOffer.current).toBeNull();
  undo();
  await until(() => expect(sent).toHaveBeenLastCalledWith({ fault: 'heal-fill-disk', host: 'a' }));
  expect(undoOffer.current).toBeNull();
  sent.mockRestore();
});

it('undoes a fault that was sent before the definitions had arrived', async () => {
  const sent = vi.spyOn(api, 'fault').mockResolvedValue(undefined as never);
  definitions.set([]);
  const done = fault({ fault: 'fill-disk', host: 'a' });
  await new Promise((resolve) => setTimeout(resolve));
  definitions.set(DEFINITIONS);
  await done;
  undo();
  expect(sent).toHaveBeenLastCalledWith({ fault: 'heal-fill-disk', host: 'a' });
  sent.mockRestore();
});

it('undoes a fault whose answer is still on its way, and not the one before it', async () => {
  const sent = vi.spyOn(api, 'fault').mockResolvedValue(undefined as never);
  await fault({ fault: 'fill-disk', host: 'a' });
  void fault({ fault: 'fill-disk', host: 'b' });
  undo();
  await until(() => expect(sent).toHaveBeenCalledTimes(3));
  expect(sent).toHaveBeenLastCalledWith({ fault: 'heal-fill-disk', host: 'b' });
  sent.mockRestore();
});
