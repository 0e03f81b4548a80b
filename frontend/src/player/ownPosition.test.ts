/** The transcripts of the server's state machine (tests/classroom/test_classroom_position.py) hold for the page's too. */
import { expect, test } from 'vitest';
import type { LessonScript } from '../wire';
import { keptOf, restored, resumption } from './keptLesson';
import { type Command, newPosition, OwnPosition } from './ownPosition';
import { viewOf } from './ownView';

const files = import.meta.glob<string>('../../../tests/classroom/transcripts/*.{txt,json}', {
  query: '?raw',
  import: 'default',
  eager: true,
});
const script = JSON.parse(Object.entries(files).find(([name]) => name.endsWith('.json'))![1]) as LessonScript;
const transcripts = Object.entries(files).filter(([name]) => name.endsWith('.txt'));
const problem = { en: 'broken', ko: 'broken' };

function commandOf(line: string): Command {
  const [action, ...words] = line.trim().split(' ');
  const [first, second] = words.filter((word) => !word.includes('=')).map((word) => JSON.parse(word) as unknown) as [
    number,
    boolean[],
  ];
  const named = Object.fromEntries(
    words
      .filter((word) => word.includes('='))
      .map((word) => [word.split('=')[0]!, JSON.parse(word.split('=')[1]!) as boolean[]]),
  );
  if (action === 'ready')
    return { action, step: { duration_ms: first, results: { [script.steps[1]!.question!.id]: named['right'] ?? [] } } };
  if (action === 'tried')
    return {
      action,
      section: script.steps[3]!.branches[first]!,
      results: second,
      lastedS: named['lasted']?.map(Number) ?? [],
      problem: second.length > 0 ? null : problem,
    };
  return { action, problem, branch: 'b1', ...named } as Command;
}

function told(position: OwnPosition, line: string): string {
  const effect = position.apply(commandOf(line), 0)?.kind;
  if (effect === 'refuse' || effect === 'stop') return effect === 'stop' ? effect : 'refused';
  const view = viewOf(position, 0);
  const flags = {
    preparing: view.is_preparing,
    waits: view.waits,
    'is-live': view.is_live,
    away: view.away,
    over: view.is_over,
    problem: view.problem,
    paused: !view.shown.plays,
  };
  return [
    ...(effect ? [effect] : []),
    view.step,
    `${view.shown.key}/${view.shown.step}@${view.shown.from_ms}`,
    ...Object.entries(flags).flatMap(([name, isSo]) => (isSo ? [name] : [])),
    ...(view.question
      ? [view.question.phase, ...view.question.options.map(({ votes, right }) => JSON.stringify([votes, right]))]
      : []),
    ...(view.table?.rows.map(({ guesses, results, is_tried_now, lasted_s }) =>
      JSON.stringify([guesses, results, is_tried_now, ...lasted_s]),
    ) ?? []),
  ].join(' ');
}

test('there are transcripts', () => {
  expect(transcripts.length).toBeGreaterThan(3);
});

test.each(transcripts)('%s', (_, text) => {
  const [position, lines] = [
    new OwnPosition(script, newPosition(false)),
    text
      .trim()
      .split('\n')
      .filter((line) => !line.startsWith('#')),
  ];
  expect(lines.map((line) => line.split('|')[0]!).map((command) => `${command}| ${told(position, command)}`)).toEqual(
    lines,
  );
});

test('a student who is alone gets the answer with one key after voting', () => {
  const position = new OwnPosition(script, newPosition(true));
  for (const line of ['start step=1', 'ready 0', 'vote number=0']) told(position, line);
  expect(told(position, 'next')).toMatch(/^show 2 /);
  expect(position.ballot.own).toBe(0);
});

test('after a reload, votes stay with their options although these have another order', () => {
  const position = new OwnPosition(script, newPosition(true));
  for (const line of ['start step=1', 'ready 0', 'vote number=0', 'hands hands=[3,9]']) told(position, line);
  const [kept, later] = [keptOf(position), structuredClone(script)];
  for (const { question } of later.steps) question?.options.reverse();
  expect(restored(kept, script)).toEqual(kept.state);
  expect(new OwnPosition(later, restored(kept, later)).ballot).toMatchObject({ own: 1, rounds: [[9, 3]] });
  expect(restored({ id: kept.id, steps: kept.steps, state: kept.state }, later)).toMatchObject({ at: 1, ballots: {} });
});

/** The same lesson, after it has got an opening, and its first step has become a detour. */
function rearranged(): LessonScript {
  const later = structuredClone(script);
  const section = later.sections.push({ ...later.sections[0]!, key: 'detour', captions: 1, notes: [problem] }) - 1;
  later.steps.unshift(later.steps[0]!);
  later.lesson.parts[1]!.first += 1;
  for (const link of later.links.flat()) link.at += 1;
  later.links[0]![0]!.section = section;
  later.detours[0] = [{ scene: '', title: problem, section }];
  return later;
}

test('links count without the opening, and lead into detours, which have their own notes', () => {
  const position = new OwnPosition(rearranged(), newPosition(false));
  expect(
    ['start', 'detour', 'start step=1', 'detour number=1', 'start step=0'].map(
      (line) => told(position, line).split('@')[0],
    ),
  ).toEqual(['show 0 s0/0', 'show 0 detour/0', 'show 2 s0/1', 'refused', 'show 1 detour/0']);
  expect(viewOf(position, 0).desk!.notes).toEqual(problem);
});

test.each([
  [0, 'detour/0'],
  [1, 's0/1'],
])('after a reload, step %i and the votes stay although the lesson was rearranged', (step, shown) => {
  const [before, later] = [new OwnPosition(script, newPosition(true)), rearranged()];
  for (const line of ['start step=1', 'ready 0', 'vote number=1', `start step=${step}`]) told(before, line);
  const position = new OwnPosition(later, restored(keptOf(before), later));
  position.apply(resumption(keptOf(before), later), 0);
  expect(`${position.shown.key}/${position.shown.step}`).toBe(shown);
  expect(position.state.ballots[script.steps[1]!.question!.id]!.own).toBe(1);
});
