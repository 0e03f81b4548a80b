/** Typed texts in this tab's memory, which its storage may lack. Signing out offers to save them. */

const typed = new Map<string, unknown>();

/** `key` is the storage's key for such texts, if there is one. Null removes the value. */
export function noteTyped(key: string, value: unknown): void {
  if (value === null) typed.delete(key);
  else typed.set(key, value);
}

/** In the form of the storage's entries. */
export const typedEntries = (): [string, string][] => [...typed].map(([key, value]) => [key, JSON.stringify(value)]);
