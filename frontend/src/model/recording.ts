/**
 * The recording of a run: what this page has received since it was opened, and older chapters from the server.
 *
 * One timeline is shown at a time: the live one, or that of a chapter. Chapters are fetched when they are needed, and only
 * the last few are kept, so that long runs need no more memory.
 */
import type { Batch, ChapterView, MessageView, MessageOutcome, RecordSnapshot } from '../wire';
import type { MessageLog, MessageSource } from './messages';
import { Timeline, type Version } from './timeline';

export interface ChapterText {
  snapshot: RecordSnapshot;
  batches: Batch[];
}

export interface Archive {
  index(): Promise<ChapterView[]>;
  chapter(number: number): Promise<ChapterText>;
}

const CHAPTERS_KEPT = 6;

/** A part of the recording. */
export interface Segment {
  timeline: Timeline;
  fromNs: number;
  toNs: number;
}

interface Opened {
  chapter: ChapterView;
  timeline: Timeline;
}

export class Recording {
  live = new Timeline();
  /** The timeline that contains the instant on the screen. */
  shown: Timeline = this.live;
  /** Instants from here on can be shown. */
  horizonNs = 0;
  private chapters: ChapterView[] = [];
  private opened: Opened[] = [];
  private fetching: Promise<boolean> | null = null;
  private generation = 0;

  constructor(private readonly archive: Archive) {}

  /** Starts another run and drops the old one. */
  begin(horizonNs: number, live = this.live): void {
    this.live = live;
    this.generation += 1;
    this.fetching = null;
    this.chapters = [];
    this.opened = [];
    this.shown = this.live;
    this.horizonNs = horizonNs;
  }

  /** The part that contains an instant, if it is loaded; `backward`: the part that ends there. */
  find(ns: number, backward = false): Segment | null {
    const { live } = this;
    if (ns > live.horizonNs || (ns === live.horizonNs && !backward) || live.horizonNs <= this.horizonNs) {
      return { timeline: live, fromNs: live.horizonNs, toNs: live.endNs };
    }
    const found = this.opened.findIndex(({ chapter }) => holds(chapter, ns, backward));
    if (found < 0) return null;
    const [entry] = this.opened.splice(found, 1);
    this.opened.push(entry!);
    return { timeline: entry!.timeline, fromNs: entry!.chapter.from_ns, toNs: entry!.chapter.to_ns };
  }

  /** Loads the part that contains an instant; false if that fails. */
  async fetch(ns: number, backward = false): Promise<boolean> {
    if (this.find(ns, backward)) return true;
    while (this.fetching) await this.fetching;
    if (this.find(ns, backward)) return true;
    const { generation } = this;
    this.fetching = this.open(ns, backward).catch(() => false);
    const well = await this.fetching;
    if (generation === this.generation) this.fetching = null;
    return well && this.find(ns, backward) !== null;
  }

  /** All versions of a record, oldest first, fetching earlier chapters until there are enough. */
  async history(id: string, isEnough: (versions: Version[]) => boolean): Promise<Version[]> {
    const { generation } = this;
    let versions = this.live.history(id);
    let fromNs = this.live.horizonNs;
    while (!isEnough(versions) && fromNs > this.horizonNs && (await this.fetch(fromNs, true)) && generation === this.generation) {
      const earlier = this.find(fromNs, true)!;
      const known = fromNs;
      versions = [...earlier.timeline.history(id).filter(({ t }) => t < known), ...versions];
      fromNs = earlier.fromNs;
    }
    return versions;
  }

  /** The messages since an instant that were sent before this page was opened. */
  async sentEarlier(sinceNs: number): Promise<MessageView[]> {
    const { generation } = this;
    const parts: MessageView[][] = [];
    let fromNs = this.live.horizonNs;
    while (fromNs > Math.max(sinceNs, this.horizonNs) && parts.length < CHAPTERS_KEPT && (await this.fetch(fromNs, true)) && generation === this.generation) {
      const earlier = this.find(fromNs, true)!;
      parts.unshift(earlier.timeline.messages.sentBetween(sinceNs - 1, fromNs));
      fromNs = earlier.fromNs;
    }
    return parts.flat();
  }

  /** The chapters that were used last. */
  last(): Segment | null {
    const entry = this.opened.at(-1);
    return entry ? { timeline: entry.timeline, fromNs: entry.chapter.from_ns, toNs: entry.chapter.to_ns } : null;
  }

  /** Drops the chapter that was incomplete when it was fetched: it may have grown. */
  refresh(): void {
    const last = this.chapters.at(-1)?.number;
    this.opened = this.opened.filter((item) => item.chapter.number !== last);
  }

  private async open(ns: number, backward: boolean): Promise<boolean> {
    const { generation } = this;
    // The last chapter may have grown since the list was fetched, so the list is fetched again.
    let chapter = this.chapters.slice(0, -1).find((item) => holds(item, ns, backward));
    if (!chapter) {
      const chapters = await this.archive.index();
      if (generation !== this.generation) return false;
      this.chapters = chapters.map((item, i) => ({ ...item, to_ns: chapters[i + 1]?.from_ns ?? item.to_ns }));
      this.horizonNs = chapters[0]?.from_ns ?? this.horizonNs;
      chapter = this.chapters.find((item) => holds(item, ns, backward)) ?? near(this.chapters, ns);
    }
    if (!chapter) return false;
    const text = await this.archive.chapter(chapter.number);
    if (generation !== this.generation) return false;
    this.keep(chapter, text);
    return true;
  }

  private keep(chapter: ChapterView, text: ChapterText): void {
    const timeline = new Timeline(Infinity);
    timeline.load(text.snapshot, false);
    for (const batch of text.batches) timeline.extend({ ...batch, marks: [] });
    timeline.marks = this.live.marks;
    const whole = { ...chapter, to_ns: Math.max(chapter.to_ns, timeline.endNs) };
    this.opened = this.opened.filter((item) => item.chapter.number !== chapter.number);
    this.opened.push({ chapter: whole, timeline });
    if (this.opened.length > CHAPTERS_KEPT) this.opened.shift();
  }
}

function holds(chapter: ChapterView, ns: number, backward: boolean): boolean {
  return backward ? chapter.from_ns < ns && ns <= chapter.to_ns : chapter.from_ns <= ns && ns < chapter.to_ns;
}

/** If no chapter contains the instant, the last one that begins before it. */
function near(chapters: readonly ChapterView[], ns: number): ChapterView | undefined {
  return [...chapters].reverse().find((chapter) => chapter.from_ns <= ns) ?? chapters[0];
}

/** The messages of the timeline that is shown. */
export class ShownMessages implements MessageSource {
  constructor(private readonly log: () => MessageLog) {}

  get(id: number): MessageView | undefined {
    return this.log().get(id);
  }

  outcome(id: number): MessageOutcome | undefined {
    return this.log().outcome(id);
  }

  end(message: MessageView): number {
    return this.log().end(message);
  }

  inFlight(t: number): MessageView[] {
    return this.log().inFlight(t);
  }

  sentBetween(from: number, to: number): MessageView[] {
    return this.log().sentBetween(from, to);
  }

  endedBetween(from: number, to: number): MessageView[] {
    return this.log().endedBetween(from, to);
  }

  lost(message: MessageView): MessageOutcome | null {
    return this.log().lost(message);
  }

  held(message: MessageView): { fromNs: number; untilNs: number } | null {
    return this.log().held(message);
  }
}
