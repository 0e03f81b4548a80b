/** Edited texts that were not applied yet, by object. They survive a reload, until they are applied or discarded. */
import { noteTyped } from '../../model/typedTexts';

export interface Draft {
  text: string;
  /** The version that was edited. */
  revision: number;
  /** Its text. */
  base: string;
}

const KEY = 'orrery.draft.';

export function draftKey(run: string, branch: string, id: string): string {
  return `${KEY}${run}.${branch}.${id}`;
}

const kept = new Map<string, Draft>();

export function draftOf(key: string): Draft | null {
  const known = kept.get(key);
  if (known) return known;
  try {
    const stored = JSON.parse(sessionStorage.getItem(key) ?? 'null') as Draft | null;
    return stored && typeof stored.text === 'string' && typeof stored.revision === 'number' && typeof stored.base === 'string' ? stored : null;
  } catch {
    return null;
  }
}

export function keepDraft(key: string, draft: Draft | null): void {
  if (draft) kept.set(key, draft);
  else kept.delete(key);
  noteTyped(key, draft);
  try {
    if (draft) sessionStorage.setItem(key, JSON.stringify(draft));
    else sessionStorage.removeItem(key);
  } catch {
    // Without browser storage, drafts are lost on reload.
  }
}
