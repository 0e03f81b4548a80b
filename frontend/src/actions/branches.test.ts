import { afterAll, beforeEach, expect, it, vi } from 'vitest';
import { until } from '../model/until.fixture';
import { currentBranch } from '../state/currentBranch.svelte';
import { settings } from '../settings/settings.svelte';
import { store } from '../state/store.svelte';
import type { Batch, BranchView, RecordSnapshot } from '../wire';
import { branchName, inThePresent } from './branches';
import { newBranches } from './newBranches.svelte';

const S = 1e9;
const textField = { matches: () => true };
const page = { activeElement: null as unknown, querySelector: () => null };
let sent: string[] = [];
let branches: BranchView[] = [];
let seq = 0;

/** A server that creates branches when `finish` is called. */
vi.stubGlobal('document', page);
vi.stubGlobal('location', { search: '', pathname: '/', hash: '' });
vi.stubGlobal('history', { replaceState: () => undefined });
vi.stubGlobal('fetch', async (address: string) => {
  const path = address.replace(/^\./, '');
  sent.push(path);
  const made = path.startsWith('/api/fork') ? add() : {};
  return { ok: true, text: async () => JSON.stringify(made) };
});
afterAll(() => vi.unstubAllGlobals());

const branch = (id: string, state: BranchView['state']) => ({ id, name: id, state, progress: 0, forked_ns: null, message: '' }) as unknown as BranchView;

function announce(next: BranchView[]): void {
  branches = next;
  seq += 1;
  store.take({ type: 'batch', seq, stretch: { from_ns: 100 * S, to_ns: 100 * S, wall_ms: 0 }, changes: [], messages: [], outcomes: [], marks: [], branches } as unknown as Batch);
}

function add(): BranchView {
  const made = branch(`b${branches.length}`, 'making');
  announce([...branches, made]);
  return made;
}

function open(id: string, nowNs: number): void {
  seq = 0;
  store.take({ type: 'snapshot', seq, run: { id: `run of ${id}`, branch: id, horizon_ns: 0 }, now_ns: nowNs, records: [], messages: [], marks: [], pace: { focus: null }, branches } as unknown as RecordSnapshot);
  store.frame(0);
}

const begun = () => until(() => expect(newBranches.awaited).toEqual(['b1']));

/** The new branch is ready, and the page gets its snapshot if it asks for it. */
async function finish(): Promise<void> {
  announce(branches.map(({ id }) => branch(id, 'ready')));
  await until(() => expect(newBranches.awaited).toEqual([]));
  if (store.run?.branch !== currentBranch.id) open(currentBranch.id, 40 * S);
}

const scale = (name: string) => inThePresent((run) => run.act({ action: 'scale-up', of: name }));

beforeEach(() => {
  page.activeElement = null;
  newBranches.offered = null;
  branches = [branch('main', 'ready')];
  open('main', 100 * S);
  store.scrubTo(40 * S);
  store.frame(0);
  sent = [];
});

it('creates one branch for all actions at the same instant of the past, and shows it', async () => {
  const done = Promise.all([scale('web'), scale('api')]);
  await begun();
  await finish();
  await done;
  expect(currentBranch.id).toBe('b1');
  expect(sent).toEqual(['/api/fork', '/api/action?branch=b1', '/api/control?branch=b1', '/api/action?branch=b1', '/api/control?branch=b1']);
});

it('acts in the live run while a branch is being created', async () => {
  const past = scale('web');
  await begun();
  store.backToLive();
  await scale('api');
  expect(sent).toEqual(['/api/fork', '/api/action']);

  await finish();
  await past;
  expect(sent.slice(2)).toEqual(['/api/action?branch=b1', '/api/control?branch=b1']);
  expect([currentBranch.id, newBranches.offered?.id]).toEqual(['main', 'b1']);
});

it('does not leave what the user is typing, but offers the new branch', async () => {
  const past = scale('web');
  await begun();
  page.activeElement = textField;
  await finish();
  await past;
  expect([currentBranch.id, newBranches.offered?.id]).toEqual(['main', 'b1']);
  expect(sent).toContain('/api/action?branch=b1');
});

it('names an unnamed branch after its start time, in the language of the page', () => {
  const names = (language: 'ko' | 'en') => {
    settings.language = language;
    const left = { id: 'b1', name: '00:00:44', forked_ns: 44_571_000_000 };
    return [left, { ...left, name: 'What if?' }, { id: 'main', name: 'main', forked_ns: null }].map(branchName);
  };
  expect(names('en')).toEqual(['from 00:00:44', 'What if?', 'main']);
  expect(names('ko')).toEqual(['00:00:44에서', 'What if?', 'main']);
});

it("names a private task's branch in the language of the page", () => {
  settings.language = 'en';
  expect(branchName({ id: 'b1', name: '비공개 과제 / Private task' })).toBe('Private task');
});
