import { expect, it } from 'vitest';
import { formatAddress, parseAddress } from '../../state/route.svelte';
import type { ExerciseCard, GoalView } from '../../wire';
import { needsOf } from '../../state/exercise.svelte';
import { fileNameOf, handInLink, isHandIn } from './handIn';
import { paragraphsOf, plain, spansOf } from './markup';
import { byTopic, mostStuck, newsOf, nextOf, pointsOf } from './progress';

const card = (id: string, fields: Partial<ExerciseCard> = {}): ExerciseCard => ({ id, title: { en: id, ko: id }, topic: 'workloads', level: 1, minutes: 3, points: 2, state: 'new', earned: 0, hints_used: 0, ...fields });

it('reads backticks as code, and leaves all else as text', () => {
  expect(spansOf('`web` has <b>no</b> ` tick')).toEqual([{ text: 'web', isCode: true }, { text: ' has <b>no</b> ` tick', isCode: false }]);
  expect(plain('run `ls` and `pwd`')).toBe('run ls and pwd');
  expect(paragraphsOf('one\ntwo\n \n\nthree\n')).toEqual(['one\ntwo', 'three']);
});

it('lists exercises by topic, the easiest first', () => {
  const groups = byTopic([card('a', { topic: 'storage' }), card('b', { level: 3 }), card('c')]);
  expect(groups.map(({ topic, cards }) => [topic, ...cards.map(({ id }) => id)])).toEqual([['workloads', 'c', 'b'], ['storage', 'a']]);
});

it('offers the next exercise that is not passed, and never the same', () => {
  const cards = [card('a'), card('b', { state: 'passed', earned: 2 }), card('c', { state: 'working', earned: 1 })];
  expect(['a', 'c', 'unknown'].map((id) => nextOf(cards, id)?.id)).toEqual(['c', 'a', 'a']);
  expect(nextOf(cards.slice(0, 2), 'a')).toBeUndefined();
  expect(pointsOf(cards)).toEqual({ earned: 3, points: 6 });
});

it('offers a harder exercise only when the level is done', () => {
  const cards = [card('a'), card('b', { level: 3 }), card('c', { level: 2 }), card('d')];
  expect([nextOf(cards, 'a', true), nextOf(cards.slice(0, 3), 'a', true), nextOf(cards, 'a')].map((each) => each?.id)).toEqual(['d', 'c', 'b']);
});

it.each<[GoalView['state'], GoalView['state'], number]>([
  ['holding', 'met', 1], ['met', 'unmet', 1], ['trying', 'unmet', 1], ['unmet', 'unknown', 1],
  ['unmet', 'holding', 0], ['holding', 'unmet', 0], ['waiting', 'unmet', 0], ['met', 'met', 0],
])('announces a goal from %s to %s %i times', (before, now, count) => {
  expect(newsOf([{ id: 'a', state: before }], [{ id: 'a', state: now }, { id: 'new', state: 'met' }])).toHaveLength(count);
});

it('finds where most are stuck', () => {
  expect(mostStuck([{ id: 'a', stuck: 1 }, { id: 'b', stuck: 4 }, { id: 'c', stuck: 4 }])?.id).toBe('b');
  expect(mostStuck([{ stuck: 0 }])).toBeUndefined();
});

it('names and recognizes hand-ins', async () => {
  expect(['셋째 조/../2024', '???'].map((name) => fileNameOf(name))).toEqual(['셋째-조-2024.hand-in.json', 'student.hand-in.json']);
  expect(fileNameOf('Kim', 'Week 3: quiz')).toBe('Kim.exam-Week-3-quiz.hand-in.json');
  expect(handInLink({ origin: 'https://example.org', pathname: '/lab/' }, 'abc')).toBe('https://example.org/lab/#/hand-in/abc');
  expect(await Promise.all(['{\n "orrery": "hand-in/1"', 'format: lesson/1'].map((text) => isHandIn(new Blob([text]))))).toEqual([true, false]);
});

it('has an address for each exercise, and closes the views that show the cause', () => {
  expect(formatAddress(parseAddress('#/exercise/run-this-pod'))).toBe('#/exercise/run-this-pod');
  expect((['terminal', 'exercise', 'stage', 'events', 'scenes', 'explain'] as const).map(needsOf)).toEqual([[], [], ['pictures'], ['pictures'], ['faults'], ['why']]);
});
