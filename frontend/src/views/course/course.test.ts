import { expect, it } from 'vitest';
import { codeOf, dueIn, merged, type Missed, NOTHING, readProgress } from './progress';
import { graphOf } from './sketch';

const missed = (fields: Partial<Missed> = {}): Missed => ({
  chapter: 'pods',
  step: 'run',
  right: 1,
  done: 1,
  ms: 1000,
  isLearnt: false,
  ...fields,
});
const progress = { ...NOTHING, done: ['pods'], missed: [missed()] };

it('reads a link and a file, and nothing else', () => {
  expect([codeOf(progress), `\ufeff${JSON.stringify(progress, null, 1)}\r\n`].map(readProgress)).toEqual([
    progress,
    progress,
  ]);
  const wrong = [
    '',
    'null',
    codeOf(progress).slice(0, -9),
    JSON.stringify({ ...progress, done: ['<b>'] }),
    JSON.stringify({ ...progress, missed: [null] }),
  ];
  expect(wrong.map(readProgress)).toEqual(wrong.map(() => null));
});

it('keeps the chapters of both devices, and the later answer', () => {
  const other = { ...NOTHING, done: ['yaml'], missed: [missed({ ms: 2000, isLearnt: true })] };
  expect(merged(other, progress)).toEqual({ ...other, done: ['yaml', 'pods'] });
});

it('asks again after the next chapter, a night or the last chapter, until the answer is right', () => {
  const due = [
    dueIn(progress, 2000, false),
    dueIn({ ...progress, done: ['pods', 'yaml'] }, 2000, false),
    dueIn(progress, 1e9, false),
    dueIn(progress, 2000, true),
    dueIn({ ...progress, missed: [missed({ isLearnt: true })] }, 1e9, true),
  ];
  expect(due.map((each) => each.length)).toEqual([0, 1, 1, 1, 0]);
});

it('draws a sketch, also one with misplaced parentheses', () => {
  const { columns, arrows } = graphOf('Service > node(*Pod, !Pod), other | far');
  expect(columns.map((column) => column.map(({ title }) => title))).toEqual([['Service'], ['node', 'other'], ['far']]);
  expect(columns[1]![0]).toMatchObject({ type: 'border', items: [{ tone: 'blue' }, { tone: 'bad' }] });
  expect([arrows.length, graphOf(')a(').columns.length]).toEqual([2, 2]);
});
