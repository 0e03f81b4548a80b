/** Unsaved texts of the editor, by file. They outlast a lost connection and a reload, but not the browser's tab. */
import { noteTyped } from '../../../model/typedTexts';

const KEY = 'orrery-drafts';

let drafts: Map<string, string> | undefined;

function all(): Map<string, string> {
  try {
    drafts ??= new Map(JSON.parse(sessionStorage.getItem(KEY) ?? '[]') as [string, string][]);
  } catch {
    drafts = new Map();
  }
  return drafts;
}

export function draftOf(file: string): string | null {
  return all().get(file) ?? null;
}

/** Null removes the draft. */
export function keepDraft(file: string, text: string | null): void {
  const kept = all();
  kept.delete(file);
  if (text !== null) kept.set(file, text);
  noteTyped(KEY, [...kept]);
  try {
    sessionStorage.setItem(KEY, JSON.stringify([...kept]));
  } catch {
    // Without browser storage, drafts are lost on reload.
  }
}
