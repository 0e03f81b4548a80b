/** Makes the file of a run. */
import type { ChapterText } from '../../../model/recording';
import { localize, t } from '../../../text/index.svelte';
import type { ChapterView, Mark, RecordingIndex } from '../../../wire';
import { captionsIn, joined, stateAfter, trimmed } from '../recordings';
import { collectDetails } from './details';
import { Draft, type Made, type Making } from './draft';

/** Of the file's room, and of the time that the making takes. */
const [RECORDING_ROOM, RECORDING_TIME] = [0.6, 0.15];

export async function makeRunFile(branch: string, minutes: number, { signal, progress }: Making): Promise<Made> {
  const draft = await Draft.begin(signal, minutes);
  // The run goes on meanwhile; the file ends where its document does.
  const document = await draft.text('/run/file', branch);
  const { until_ns: untilNs, digest } = JSON.parse(document) as { until_ns: number; digest: string };
  if (!(await draft.add([['/run/file', 200, document]], draft.room / 4))) draft.count('document', 1, 1);
  await draft.copy('/faults', '/atlas');
  const marks = (await draft.ask<Mark[]>('/marks', branch)).filter(({ t_ns }) => t_ns <= untilNs);
  const all = (await draft.ask<RecordingIndex>('/recording', branch)).chapters.filter(({ from_ns }) => from_ns <= untilNs);

  const [chapters, texts] = [[] as ChapterView[], [] as ChapterText[]];
  let room = draft.room * RECORDING_ROOM;
  for (const chapter of all.toReversed()) {
    const { snapshot, batches } = trimmed(await draft.ask<ChapterText>(`/recording/${chapter.number}`, branch), untilNs);
    const text = { snapshot, batches: joined(batches) };
    const bytes = await draft.add([[`/recording/${chapter.number}`, 200, text]], chapters.length > 0 ? room : Infinity);
    if (!bytes) break;
    room -= bytes;
    chapters.unshift({ ...chapter, to_ns: chapters[0]?.from_ns ?? untilNs });
    texts.unshift(text);
    progress((RECORDING_TIME * chapters.length) / all.length);
  }
  const [first, last] = [texts[0], texts.at(-1)];
  if (!first || !last) throw new Error(t('saved.noRecording'));
  const fromNs = first.snapshot.now_ns;
  if (chapters.length < all.length) draft.omissions.beforeNs = fromNs;

  const recording = { snapshot: first.snapshot, batches: texts.flatMap(({ batches }) => batches) };
  const state = stateAfter(last.snapshot, last.batches);
  const end = { ...state, marks, run: { ...state.run, digest: digest.slice(0, 12), horizon_ns: fromNs } };
  const passages = captionsIn(recording, end.now_ns);
  const scene = passages.at(-1)?.record;
  await draft.add([['/contents/run', 200, { end, chapters, passages }]]);
  await collectDetails(draft, branch, fromNs, end.now_ns, (share) => progress(RECORDING_TIME + (1 - RECORDING_TIME) * share));
  return draft.finish('run', `orrery-${scene?.scene || `seed-${end.run.seed}`}`, `Orrery: ${scene ? localize(scene.title) : end.run.cluster}`);
}
