/** Decides how long each step of a clip stays on screen. Pure functions. */
import { readingMs } from '../../model/reading';
import type { LessonScript, Words } from '../../wire';

/** A step, or one `row` of its table. It plays for `movingMs` and lasts `ms` in total. */
export interface Shot {
  step: number;
  row?: number;
  movingMs: number;
  ms: number;
}

const LOOK_MS = 2000;
const THINK_MS = 3000;

export function shotsOf(
  { steps, lesson }: LessonScript,
  step: number,
  movingMs: number,
  language: keyof Words,
): Shot[] {
  const { caption, question, table, part } = steps[step]!;
  const read = (...texts: (Words | null)[]) =>
    texts.reduce((ms, text) => ms + (text ? readingMs(text[language]) : 0), 0);
  const shot = (ms: number): Shot => ({ step, movingMs, ms: Math.max(movingMs, ms) + LOOK_MS });
  if (question?.phase === 'voting')
    return [shot(read(question.ask, ...question.options.map(({ text }) => text)) + THINK_MS)];
  // The answer and its reasons do not appear until the step has played.
  if (question) return [shot(movingMs + read(caption, ...question.options.map(({ why }) => why)))];
  if (!table) return [shot(read(caption, ...(steps[step + 1]?.part === part ? [] : lesson.parts[part]!.summary)))];
  const rows = table.rows.map(({ title, reasons }, row) => ({
    step,
    row,
    movingMs: 0,
    ms: read(title, ...reasons) + LOOK_MS,
  }));
  return [shot(read(caption, ...table.columns)), ...rows];
}
