/** What a student has done in courses, as the browser keeps it and as a file or a link carries it. Pure functions. */

export const FORMAT = 'progress/1';
const MOST = 1000;
const LATER_MS = 10 * 3600_000;

/** A wrong prediction. `done` and `ms`: how many chapters were finished, and the time, when it was last wrong. */
export interface Missed {
  chapter: string;
  step: string;
  right: number;
  done: number;
  ms: number;
  isLearnt: boolean;
}

export interface Progress {
  format: typeof FORMAT;
  done: string[];
  missed: Missed[];
}

export const NOTHING: Progress = { format: FORMAT, done: [], missed: [] };
const isId = (value: unknown): value is string => typeof value === 'string' && /^[a-z0-9-]{1,40}$/.test(value);
export const isSame = (a: Pick<Missed, 'chapter' | 'step'>, b: Pick<Missed, 'chapter' | 'step'>): boolean =>
  a.chapter === b.chapter && a.step === b.step;

/** Null if it is not what `Progress` describes. */
export function progressIn(value: unknown): Progress | null {
  const { format, done, missed } = (value ?? {}) as Partial<Record<keyof Progress, unknown>>;
  if (
    format !== FORMAT ||
    !Array.isArray(done) ||
    !Array.isArray(missed) ||
    done.length > MOST ||
    missed.length > MOST ||
    !done.every(isId)
  )
    return null;
  const items = (missed as (Partial<Missed> | null)[]).map((each) => ({
    chapter: each?.chapter,
    step: each?.step,
    right: each?.right,
    done: each?.done,
    ms: each?.ms,
    isLearnt: each?.isLearnt === true,
  }));
  return items.every(
    ({ chapter, step, right, done: count, ms }) =>
      isId(chapter) && isId(step) && [right, count, ms].every(Number.isInteger),
  )
    ? { format, done, missed: items as Missed[] }
    : null;
}

/** Nothing is lost: of two answers to one question, the later one counts. */
export function merged(a: Progress, b: Progress): Progress {
  const latest = [...a.missed, ...b.missed].sort((one, other) => one.ms - other.ms);
  return {
    format: FORMAT,
    done: [...new Set([...a.done, ...b.done])].slice(-MOST),
    missed: latest.filter((each, at) => !latest.slice(at + 1).some((other) => isSame(each, other))).slice(-MOST),
  };
}

/** A question comes back once the chapter after it is finished, or after a night. With `isOver`, no chapter is left to wait for. */
export const dueIn = ({ done, missed }: Progress, nowMs: number, isOver: boolean): Missed[] =>
  missed.filter((each) => !each.isLearnt && (done.length > each.done || isOver || nowMs - each.ms >= LATER_MS));

export const codeOf = (progress: Progress): string =>
  btoa(JSON.stringify(progress)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

/** Reads the text of a file, or the code of a link. */
export function readProgress(text: string): Progress | null {
  try {
    return progressIn(
      JSON.parse(text.includes('{') ? text.trim() : atob(text.replaceAll('-', '+').replaceAll('_', '/'))),
    );
  } catch {
    return null;
  }
}
