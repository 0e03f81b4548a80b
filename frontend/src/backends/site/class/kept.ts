/** What a browser remembers about its clusters in a class. */
import type { BranchView } from '../../../wire';

interface Kept {
  /** This browser's name for the server. */
  holder: string;
  /** The student's own choice. */
  usesServer?: boolean;
  /** Whose branches the worker has, so that they can be listed before it starts. */
  student?: string;
  branches?: readonly BranchView[];
}

const key = () => `orrery-class ${location.pathname}`;
let known: Kept | undefined;

export function kept(): Kept {
  try {
    known ??= JSON.parse(localStorage.getItem(key()) ?? '') as Kept;
  } catch {
    // the first visit, or the browser keeps nothing
  }
  return known?.holder ? known : keep({ holder: crypto.getRandomValues(new Uint32Array(3)).join('-') });
}

export function keep(changes: Partial<Kept>): Kept {
  known = { ...known!, ...changes };
  try {
    localStorage.setItem(key(), JSON.stringify(known));
  } catch {
    // After a reload this is another browser, which gets its attempts from the server.
  }
  return known;
}
