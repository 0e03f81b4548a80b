/** What a saved file holds. It has its own page, so this needs no version. */
import type { ChapterText } from '../model/recording';
import type { Passage } from '../views/scenes/passages';
import type { ChapterView, RecordSnapshot, Rehearsal } from '../wire';

export type Answer<T = unknown> = [status: number, body: T];

/** An answer of the server. `section`: of a lesson, or 0. `path`: below /api; the file's own parts are below /contents. */
export type Entry = [section: number, path: string, answer: Answer];

/** What can be left out for want of room, the most important first. */
export const DETAILS = ['document', 'stories', 'flows', 'objects', 'lists', 'pictures', 'messages', 'events', 'heartbeats'] as const;
export type Detail = (typeof DETAILS)[number];

export interface Omissions {
  limitBytes: number;
  /** The recording before this instant was left out; 0: none of it. */
  beforeNs: number;
  details: Partial<Record<Detail, { wanted: number; missing: number }>>;
}

export interface SavedRun {
  /** The last instant. */
  end: RecordSnapshot;
  chapters: ChapterView[];
  /** The captions of its scenes. */
  passages: Passage[];
}

/** The recording of a lesson's section. `ends`: for each caption from the first on, the number of batches up to its end. */
export interface Take extends ChapterText {
  ends: number[];
  results: Rehearsal['results'];
}

/** The same for all requests that differ only in their instant. */
export function keyOf(address: string): { key: string; atNs: number | null } {
  const [path, text] = address.split('?');
  const query = new URLSearchParams(text);
  const atNs = query.has('at_ns') ? Number(query.get('at_ns')) : null;
  const kept = [...query].filter(([name, value]) => value !== '' && !['at_ns', 'near', 'branch'].includes(name));
  return { key: JSON.stringify([path, ...kept.sort()]), atNs };
}

export const pathOf = (path: string, query: Record<string, string | number>): string => `${path}?${new URLSearchParams(query as Record<string, string>)}`;
