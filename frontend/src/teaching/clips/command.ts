/** Builds the command line that exports a clip. Pure functions. */
import type { PlayingLesson } from '../../wire';

/** `source` is a scene, a built-in lesson or a path. It has `count` steps, numbered from 1. */
export interface Clip {
  source: string;
  first: number;
  last: number;
  count: number;
  format: string;
  language: string;
  theme: string;
  seed: number;
}

export const DEFAULT_SEED = 1;

/** A lecturer's own lesson is identified by its checksum; the page does not know its file. */
export const isOwnLesson = (id: string): boolean => /^[0-9a-f]{12}$/.test(id);

/** The step on screen. A question and its answer belong together. */
export function stepsAround({ step, question }: Pick<PlayingLesson, 'step' | 'question'>): [number, number] {
  if (!question) return [step + 1, step + 1];
  return question.phase === 'voting' || question.phase === 'closed' ? [step + 1, step + 2] : [step, step + 1];
}

function quotedPath(path: string): string {
  if (path.startsWith('~/')) return `~/${quotedPath(path.slice(2))}`;
  if (path.startsWith('-')) return quotedPath(`./${path}`);
  return /^[\p{L}\d_./-]+$/u.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`;
}

export function clipCommand({ source, first, last, count, format, language, theme, seed }: Clip): string {
  const steps = first === 1 && last === count ? '' : first === last ? `${first}` : `${first}-${last}`;
  const name = source.replace(/^.*\/|\.\w+$/g, '');
  return [
    `orrery lesson export ${quotedPath(source)} ${quotedPath(`${name}${steps && `-${steps}`}.${format}`)}`,
    steps && ` --steps ${steps}`,
    ` --lang ${language} --theme ${theme}`,
    seed === DEFAULT_SEED ? '' : ` --seed ${seed}`,
  ].join('');
}
