/** Orders what the search finds. */
import type { IconName } from '../../parts/icons';
import { matches, wordsOf } from '../../text/search';

/** Equally good results are listed in this order. Faults are last, so that Enter after a name breaks nothing. */
export const KINDS = ['view', 'action', 'scene', 'exercise', 'picture', 'concept', 'object', 'fault'] as const;

export interface Finding {
  kind: (typeof KINDS)[number];
  title: string;
  detail: string;
  icon: IconName;
  /** Its names and its description, made with `searchable`. */
  names: string;
  about: string;
  run: () => unknown;
}

/** First exact names, then names with all words, then descriptions. Without a search: views and actions. */
export function ranked(all: readonly Finding[], search: string): Finding[] {
  const words = wordsOf(search);
  if (words.length === 0) return all.filter(({ kind }) => kind === 'view' || kind === 'action');
  const scored = all.flatMap((finding) => {
    const { kind, names, about } = finding;
    if (!matches(`${names}\n${about}`, words)) return [];
    const grade = !matches(names, words) ? 2 : kind !== 'fault' && names.split('\n').includes(words.join(' ')) ? 0 : 1;
    return [{ finding, score: grade * KINDS.length + KINDS.indexOf(kind) }];
  });
  return scored.sort((a, b) => a.score - b.score).map(({ finding }) => finding);
}
