/** Counts and orders goals and exercises. */
import type { ExamView, ExerciseCard, ExerciseRecord, GoalView } from '../../wire';

export const TOPICS: readonly ExerciseCard['topic'][] = ['workloads', 'networking', 'storage', 'architecture', 'troubleshooting'];

export const metCount = (goals: readonly Pick<GoalView, 'state'>[]): number => goals.filter(({ state }) => state === 'met').length;

/** The topics that have exercises, each with the easiest first. */
export function byTopic(cards: readonly ExerciseCard[]): { topic: ExerciseCard['topic']; cards: ExerciseCard[] }[] {
  return TOPICS.map((topic) => ({ topic, cards: cards.filter((card) => card.topic === topic).sort((a, b) => a.level - b.level) })).filter((group) => group.cards.length > 0);
}

/** The first one after `id` that is not passed; after the last one the search goes on at the first. `staysEasy`: a harder one only if no other is left. */
export function nextOf(cards: readonly ExerciseCard[], id: string, staysEasy = false): ExerciseCard | undefined {
  const at = cards.findIndex((card) => card.id === id);
  const open = [...cards.slice(at + 1), ...cards.slice(0, Math.max(0, at))].filter(({ state }) => state !== 'passed');
  const atMost = (level: number) => open.find((card) => card.level <= level);
  const level = cards[at]?.level;
  return (staysEasy && level ? (atMost(level) ?? atMost(level + 1)) : undefined) ?? open[0];
}

/** The student's last changes, the oldest first. Until the exercise is solved, the record has only one. */
export function lastChanges({ debrief, last_action }: Pick<ExerciseRecord, 'debrief' | 'last_action'>, most: number): string[] {
  if (debrief) return debrief.repair.flatMap(({ action, goal }) => (goal ? [] : [action])).slice(-most);
  return last_action ? [last_action.text] : [];
}

export const pointsOf = (cards: readonly ExerciseCard[]) => ({ earned: cards.reduce((sum, card) => sum + card.earned, 0), points: cards.reduce((sum, card) => sum + card.points, 0) });

/** The text that says why a sitting is over. */
export const endingOf = ({ is_closed, is_time_up }: Pick<ExamView, 'is_closed' | 'is_time_up'>) => (is_closed ? 'exam.closedEarly' : is_time_up ? 'exam.timeUp' : 'exam.over');

export const percentOf = ({ earned, points }: { earned: number; points: number }): number => Math.floor((100 * earned) / Math.max(1, points));

/** The goals that a screen reader should announce: met, lost, failed on a copy or not checked. Counting and waiting are left out. */
export function newsOf<G extends Pick<GoalView, 'id' | 'state'>>(before: readonly G[], now: readonly G[]): G[] {
  return now.filter(({ id, state }) => {
    const was = before.find((goal) => goal.id === id)?.state;
    return was !== undefined && was !== state && (state === 'met' || state === 'unknown' || (state === 'unmet' && (was === 'met' || was === 'trying')));
  });
}

/** The goal at which most students are; of several the first. */
export function mostStuck<G extends { stuck: number }>(goals: readonly G[]): G | undefined {
  const most = Math.max(1, ...goals.map(({ stuck }) => stuck));
  return goals.find(({ stuck }) => stuck === most);
}
