/** What a page keeps of its own lesson over a reload, after which another release may serve the lesson. Pure functions. */
import type { LessonScript } from '../wire';
import { type Ballot, type Command, newPosition, type OwnPosition, type Position } from './ownPosition';

/** `options`: their texts, by question. Earlier releases did not keep them. */
export interface KeptLesson {
  id: string;
  steps: number;
  state: Position;
  options?: Record<string, string[]>;
}

const optionsOf = ({ steps }: LessonScript): Record<string, string[]> =>
  Object.fromEntries(
    steps.flatMap(({ question }) => (question ? [[question.id, question.options.map(({ text }) => text.en)]] : [])),
  );

export const keptOf = ({ script, state }: OwnPosition): KeptLesson => ({
  id: script.lesson.id,
  steps: script.steps.length,
  options: optionsOf(script),
  state: { ...state, showing: { ...state.showing, step: null } },
});

/** The link to the kept step, if the lesson has only gained openings, summaries and detours since: links count without those. */
function linkOf({ steps, state }: KeptLesson, script: LessonScript): Command | undefined {
  const links = script.links.flatMap((own, number) =>
    own.map((_, step): Command => ({ action: 'start', number, step })),
  );
  return script.steps.length !== steps && links.length === steps ? links[state.at] : undefined;
}

/** The command that shows the kept step again. */
export const resumption = (kept: KeptLesson, script: LessonScript): Command =>
  linkOf(kept, script) ?? { action: 'resume' };

/** Votes follow their options; those whose options are unknown are dropped. Tables are tried again if the options have changed. */
export function restored(kept: KeptLesson, script: LessonScript): Position {
  const { steps, state, options = {} } = kept;
  // Tables are kept by their sections, which have other numbers now.
  if (linkOf(kept, script))
    return restored(
      { ...kept, steps: script.steps.length, state: { ...state, at: 0, guesses: {}, results: {}, lastedS: {} } },
      script,
    );
  if (script.steps.length !== steps) return newPosition(state.alone);
  const now = optionsOf(script);
  if (JSON.stringify(now) === JSON.stringify(options)) return { ...newPosition(state.alone), ...state };
  const ballots = Object.entries(state.ballots).flatMap(([id, ballot]) => {
    const from = now[id]?.map((text) => options[id]?.indexOf(text) ?? -1) ?? [-1];
    return from.includes(-1) || new Set(from).size !== options[id]!.length
      ? []
      : [[id, reordered(ballot, from)] as const];
  });
  return { ...state, ballots: Object.fromEntries(ballots), results: {}, lastedS: {} };
}

/** `from`: the earlier place of each option. */
function reordered({ rounds, isClosed, own, right }: Ballot, from: number[]): Ballot {
  const moved = <T>(values: T[]) => (values.length > 0 ? from.map((at) => values[at]!) : []);
  return { rounds: rounds.map(moved), isClosed, own: own === null ? null : from.indexOf(own), right: moved(right) };
}
