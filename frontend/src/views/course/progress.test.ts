import { expect, it } from 'vitest';
import { readProgress } from './progress';

const samples = import.meta.glob<string>('../../../../tests/compat/30ceabfc/progress.*', {
  query: '?raw',
  import: 'default',
  eager: true,
});
const sample = (name: string) => Object.entries(samples).find(([path]) => path.endsWith(name))![1];

it('reads the file and the link that release 30ceabfc has saved', () => {
  const progress = readProgress(sample('progress.json'));
  expect(progress?.done).toEqual(['pods']);
  expect(progress?.missed).toMatchObject([
    { chapter: 'pods', step: 'run', right: 1, isLearnt: false },
    { chapter: 'pods', step: 'stop', right: 2, isLearnt: false },
  ]);
  expect(readProgress(sample('progress.link').trim().split('#/course/progress/')[1]!)).toEqual(progress);
});
