/** Search by words: a text matches if it contains each of them, in any order and any case. */
import type { DisplayText } from '../wire';

export const wordsOf = (search: string): string[] => search.toLowerCase().split(/\s+/).filter(Boolean);

/** Texts in both languages, as one text to search in. */
export const searchable = (...texts: DisplayText[]): string => texts.map((text) => (typeof text === 'string' ? text : `${text.en}\n${text.ko}`)).join('\n').toLowerCase();

export const matches = (text: string, words: readonly string[]): boolean => words.every((word) => text.includes(word));
