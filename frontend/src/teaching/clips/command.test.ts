import { expect, it } from 'vitest';
import type { QuestionView } from '../../wire';
import { type Clip, clipCommand, stepsAround } from './command';

const WHOLE: Clip = {
  source: 'raft',
  first: 1,
  last: 9,
  count: 9,
  format: 'mp4',
  language: 'ko',
  theme: 'dark',
  seed: 1,
};

it.each<[Partial<Clip>, string]>([
  [{}, 'raft raft.mp4'],
  [{ first: 9, format: 'gif' }, 'raft raft-9.gif --steps 9'],
  [{ last: 3 }, 'raft raft-1-3.mp4 --steps 1-3'],
  [{ source: "~/week 1/Kim's $x.yaml" }, String.raw`~/'week 1/Kim'\''s $x.yaml' 'Kim'\''s $x.mp4'`],
  [{ source: '-수업.yaml' }, './-수업.yaml ./-수업.mp4'],
])('writes the command for %o', (changes, words) => {
  expect(clipCommand({ ...WHOLE, ...changes })).toBe(`orrery lesson export ${words} --lang ko --theme dark`);
});

it('keeps a question and its answer together', () => {
  const at = (step: number, phase: QuestionView['phase']) => stepsAround({ step, question: { phase } as QuestionView });
  for (const steps of [at(4, 'voting'), at(4, 'closed'), at(5, 'playing'), at(5, 'answered')])
    expect(steps).toEqual([5, 6]);
  expect(stepsAround({ step: 4, question: null })).toEqual([5, 5]);
});
