/** What a saved file holds besides answers. It has its own page, so this needs no version. */
import type { Passage } from '../../player/passages';
import type { ChapterView, DetailsReply, RecordSnapshot } from '../../wire';

/** What can be left out for want of room. `steps`: all details of a lesson's step. */
export type Detail = DetailsReply['kind'] | 'document' | 'steps';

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
