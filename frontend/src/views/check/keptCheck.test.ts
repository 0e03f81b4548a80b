import { afterEach, expect, it, vi } from 'vitest';
import type { CheckReportView } from '../../wire';
import { type CheckResult, type Fixable, keepInput, keepResult, keptInput, keptResult } from './keptCheck';

function storageOf(room: number): Map<string, string> {
  const items = new Map<string, string>();
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    removeItem: (key: string) => items.delete(key),
    setItem(key: string, value: string) {
      if ([...items.values(), value].join('').length > room) throw new DOMException('full', 'QuotaExceededError');
      items.set(key, value);
    },
  });
  return items;
}

const inputOf = (length: number) => ({ name: 'a', files: [{ name: 'a', text: 'x'.repeat(length), is_found: false }] });
const result: CheckResult = {
  name: 'a',
  applied: [{ subject: 'x'.repeat(100) } as Fixable],
  report: { assumptions: ['x'.repeat(1000)] } as CheckReportView,
  isOutdated: false,
};

afterEach(() => vi.unstubAllGlobals());

it.each([
  [5000, 'nothing', inputOf(1000), result],
  [1500, 'files', null, result],
  [1100, 'report', null, { ...result, report: null }],
  [100, 'fixes', null, null],
])('with room for %i characters, a reload loses: %s', (room, loss, input, kept) => {
  storageOf(room);
  keepInput(inputOf(1000));
  expect([keepResult(result), keptInput(), keptResult()]).toEqual([loss, input, kept]);
});

it('large files are not kept, and neither are the files before them', () => {
  storageOf(Infinity);
  expect([keepInput(inputOf(10)), keepInput(inputOf(3_000_000)), keptInput()]).toEqual([true, false, null]);
});

it('nothing stays once the check is closed', () => {
  const items = storageOf(Infinity);
  keepInput(inputOf(10));
  keepResult(result);
  keepInput(null);
  keepResult(null);
  expect(items.size).toBe(0);
});
