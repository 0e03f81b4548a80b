/** Several instructions in one sentence. */
import { settings } from '../settings/settings.svelte';

/** "uncordon worker-1, label it and add a toleration"; in Korean they are separated by commas. */
export function allOf(clauses: readonly string[], language = settings.language): string {
  if (language === 'ko' || clauses.length < 2) return clauses.join(', ');
  return `${clauses.slice(0, -1).join(', ')} and ${clauses.at(-1)}`;
}
