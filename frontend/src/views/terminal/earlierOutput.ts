/** Keeps the text of the current terminal through a reload of its tab. */
import type { IBuffer } from '@xterm/xterm';
import { store } from '../../state/store.svelte';

const KEY = 'orrery-terminal-output';
const LONGEST = 64 << 10;

/** Leaves out the cursor's line, which has the prompt. */
export function keepOutput(buffer: IBuffer): void {
  let text = '';
  for (let row = 0; row < buffer.baseY + buffer.cursorY; row++)
    text += (buffer.getLine(row)?.translateToString(true) ?? '') + (buffer.getLine(row + 1)?.isWrapped ? '' : '\n');
  withStorage((storage) => storage.setItem(KEY, `${place()}${text.slice(-LONGEST)}`));
}

export function earlierOutput(): string {
  const kept = withStorage((storage) => storage.getItem(KEY));
  return kept?.startsWith(place()) ? kept.slice(place().length) : '';
}

export function forgetOutput(): void {
  withStorage((storage) => storage.removeItem(KEY));
}

/** An exam's task has the same address as its practice version. */
const place = () => `${location.hash.split('?')[0]}${store.inExam ? ' exam' : ''}\n`;

/** A browser may deny its storage; the terminal then starts empty. */
function withStorage<T>(work: (storage: Storage) => T): T | undefined {
  try {
    return work(sessionStorage);
  } catch {
    return undefined;
  }
}
