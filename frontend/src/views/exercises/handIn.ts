/** Hand-ins as files and links, and the name on them. */
import { readTextFile } from '../../model/textFile';
import { toasts } from '../../state/toasts.svelte';
import { route } from '../../state/route.svelte';
import { t } from '../../text/index.svelte';
import { exercise, HAND_IN_MARK } from '../../state/exercise.svelte';

const KEY = 'orrery-student';
const HEAD_BYTES = 200;
const MOST_BYTES = 64 << 20; // the server has the exact limit

export const handInLink = (page: { origin: string; pathname: string }, code: string): string => `${page.origin}${page.pathname}${HAND_IN_MARK}${code}`;

const dashed = (text: string, most: number): string => text.replace(/[^\p{L}\p{N}]+/gu, '-').replace(/^-|-$/g, '').slice(0, most);

/** A file name that every system takes. `exam`: its title. */
export const fileNameOf = (name: string, exam?: string): string => `${dashed(name, exam === undefined ? 60 : 40) || 'student'}${exam === undefined ? '' : `.exam-${dashed(exam, 30)}`}.hand-in.json`;

export async function isHandIn(file: Blob): Promise<boolean> {
  return /"orrery"\s*:\s*"hand-in\//.test((await file.slice(0, HEAD_BYTES).text()).replaceAll('\0', ''));
}

export async function offerHandIn(file: File): Promise<void> {
  const text = file.size > MOST_BYTES ? undefined : await readTextFile(file);
  if (!text) return toasts.say(t('exercise.unreadable', { name: file.name }), true);
  exercise.offered = text;
  route.set({ view: 'exercises', choice: null });
}

export function keptName(): string {
  try {
    return localStorage.getItem(KEY) ?? '';
  } catch {
    return '';
  }
}

export function keepName(name: string): void {
  try {
    localStorage.setItem(KEY, name);
  } catch {
    // Without browser storage, the name is asked for again after a reload.
  }
}
