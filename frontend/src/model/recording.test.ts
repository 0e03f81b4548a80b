import { describe, expect, it } from 'vitest';
import type { AnyRecord, Batch, ChapterView, RecordSnapshot } from '../wire';
import { type Archive, type ChapterText, Recording } from './recording';

const host = (up: boolean) => ({ type: 'host', id: 'host/a', name: 'a', up }) as unknown as AnyRecord;
const snapshot = (now_ns: number, up: boolean) => ({ type: 'snapshot', seq: 0, now_ns, records: [host(up)], messages: [], marks: [], pace: { focus: null } }) as unknown as RecordSnapshot;
const batch = (from_ns: number, to_ns: number, up?: boolean) =>
  ({ type: 'batch', seq: 1, stretch: { from_ns, to_ns, wall_ms: 10 }, changes: up === undefined ? [] : [{ t_ns: to_ns, id: 'host/a', record: host(up) }], messages: [], outcomes: [], marks: [] }) as unknown as Batch;

class FakeArchive implements Archive {
  asked: number[] = [];
  chapters: ChapterView[] = [1, 2, 3].map((number) => ({ number, from_ns: number * 100, to_ns: number * 100 + 100 }));

  index(): Promise<ChapterView[]> {
    return Promise.resolve(this.chapters);
  }

  chapter(number: number): Promise<ChapterText> {
    this.asked.push(number);
    const from = number * 100;
    return Promise.resolve({ snapshot: snapshot(from, true), batches: [batch(from, from + 50, false), batch(from + 50, from + 100, true)] });
  }
}

function recording() {
  const archive = new FakeArchive();
  const made = new Recording(archive);
  made.live.load(snapshot(400, true), false);
  made.begin(100);
  return { archive, made };
}
const up = (made: Recording, ns: number) => (made.find(ns)!.timeline.at('host/a', ns) as unknown as { up: boolean }).up;

describe('the recording', () => {
  it('keeps the latest records and fetches the past chapter by chapter', async () => {
    const { archive, made } = recording();
    expect(made.find(400)!.timeline).toBe(made.live);
    expect(made.find(260)).toBeNull();
    expect(await made.fetch(260)).toBe(true);
    expect(up(made, 230)).toBe(true);
    expect(up(made, 260)).toBe(false);
    expect(await made.fetch(220)).toBe(true);
    expect(archive.asked).toEqual([2]);
  });

  it('finds the next or the previous chapter at a boundary, depending on the direction', async () => {
    const { made } = recording();
    await made.fetch(200);
    await made.fetch(200, true);
    expect(made.find(200)!.fromNs).toBe(200);
    expect(made.find(200, true)!.fromNs).toBe(100);
  });

  it('keeps only a few chapters', async () => {
    const { archive, made } = recording();
    archive.chapters = Array.from({ length: 20 }, (_, i) => ({ number: i + 1, from_ns: (i + 1) * 100, to_ns: (i + 2) * 100 }));
    made.live.load(snapshot(3000, true), false);
    for (let ns = 150; ns < 1900; ns += 100) await made.fetch(ns);
    expect(made.find(150)).toBeNull();
    expect(made.find(1850)).not.toBeNull();
    expect(archive.asked).toHaveLength(18);
  });

  it('drops everything when another run starts', async () => {
    const { made } = recording();
    await made.fetch(260);
    made.begin(100);
    expect(made.find(260)).toBeNull();
  });

  it('fetches older versions of a record until there are enough', async () => {
    const { archive, made } = recording();
    const versions = await made.history('host/a', (found) => found.length > 2);
    expect(versions.map(({ t, record }) => [t, (record as unknown as { up: boolean }).up])).toEqual([[300, true], [350, false], [400, true]]);
    expect(archive.asked).toEqual([3]);
    await made.history('host/a', () => false);
    expect(archive.asked).toEqual([3, 2, 1]);
  });

  it('reports a chapter that cannot be loaded', async () => {
    const { archive, made } = recording();
    archive.chapter = () => Promise.reject(new Error('gone'));
    expect(await made.fetch(260)).toBe(false);
  });
});
