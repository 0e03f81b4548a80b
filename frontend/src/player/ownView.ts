/** Describes a lesson that this page plays by itself, as a server would describe its class's. Pure functions. */
import { en } from '../text/en';
import { ko } from '../text/ko';
import type { PlayingLesson, QuestionView, TableView } from '../wire';
import { hasVotes, type OwnPosition, stepsOf, sum } from './ownPosition';

const LIVE = { en: en['teach.liveCluster'], ko: ko['teach.liveCluster'] };

function questionOf({ step: { question, branches }, ballot, state: { showing } }: OwnPosition): QuestionView | null {
  if (!question) return null;
  const isAnswered = ballot.right.length > 0 && (showing.waits || showing.detour);
  const phase =
    question.phase === 'voting' ? (ballot.isClosed ? 'closed' : 'voting') : isAnswered ? 'answered' : 'playing';
  const options = question.options.map(({ text, why }, at) => {
    const right = phase === 'answered' ? ballot.right[at]! : null;
    const votes = phase !== 'voting' && hasVotes(ballot) ? ballot.rounds.map((hands) => hands[at]!) : [];
    return {
      text,
      votes,
      right,
      why: question.phase === 'answered' && ballot.right[at] === false ? why : null,
      has_branch: right === false && branches[at] !== null,
    };
  });
  return { ...question, phase, options, round: ballot.rounds.length, count: sum(ballot.rounds.at(-1)!) };
}

function tableOf({ step: { table, branches }, state }: OwnPosition): TableView | null {
  return (
    table && {
      ...table,
      rows: table.rows.map((row, at) => ({
        ...row,
        guesses: row.guesses.map((_, column) => state.guesses[`${branches[at]} ${column}`] ?? null),
        results: state.results[branches[at]!] ?? [],
        lasted_s: state.lastedS[branches[at]!] ?? [],
        reasons: state.results[branches[at]!] ? row.reasons : [],
        is_tried_now: state.showing.trying.includes(branches[at]!),
      })),
    }
  );
}

export function viewOf(position: OwnPosition, nowS: number): PlayingLesson {
  const {
    script,
    step,
    shown,
    state: { at, alone, clockS, showing },
  } = position;
  const { detour, live, waits } = showing;
  const following = script.steps[at + 1];
  const near = detour
    ? []
    : [following, script.steps[at - 1], script.steps[script.lesson.parts[step.part]!.first]].flatMap((each) =>
        each ? position.addressOf(each) : [],
      );
  return {
    lesson: script.lesson,
    branch: live,
    part: step.part,
    step: at,
    caption: step.caption,
    waits,
    alone,
    exercise: step.exercise,
    is_preparing: position.isPreparing,
    is_over: showing.isOver,
    is_live: live !== '',
    problem: showing.problem,
    away: live ? LIVE : (detour?.section.title ?? null),
    result:
      detour?.isRow && waits
        ? (showing.step?.results[detour.section.places[detour.section.first + detour.step]!]?.[0] ?? null)
        : null,
    question: questionOf(position),
    table: tableOf(position),
    shown: {
      ...shown,
      move: showing.move,
      from_ms: showing.fromMs,
      plays: showing.plays,
      ahead: detour && detour.step + 1 < stepsOf(detour.section) ? [{ ...shown, step: shown.step + 1 }] : near,
    },
    desk: {
      notes: detour?.section.notes[detour.step] ?? step.notes,
      explanation: detour?.section.explanations[detour.step] ?? step.explanation,
      next: following?.caption ?? null,
      detours: script.detours[step.part]!,
      pages: 0,
      split: step.question ? position.ballot.rounds : [],
      used_s: clockS === null ? null : Math.round(nowS - clockS),
    },
  };
}
