/** Makes the file of a run. */
import { whenReady } from '../../../actions/branches';
import type { ChapterText } from '../../../model/recording';
import { access } from '../../../state/access.svelte';
import { api } from '../../../state/api';
import { localize, t } from '../../../text/index.svelte';
import type { ChapterView, Mark, RecordingIndex } from '../../../wire';
import { captionsIn, joined, stateAfter, trimmed } from '../recordings';
import { collectDetails } from './details';
import { Draft, type Made, type Making } from './draft';

/** Of the file's room, and of the time that the making takes. */
const [RECORDING_ROOM, RECORDING_TIME] = [0.6, 0.15];

export async function makeRunFile(branch: string, minutes: number, withSecrets: boolean, { signal, progress }: Making): Promise<Made> {
  const draft = await Draft.begin(signal, minutes);
  const document = await draft.text(`/run/file${withSecrets ? '?secrets=include' : ''}`, branch);
  if ((JSON.parse(document) as { digest: string }).digest) return fill(draft, branch, document, progress);
  // Values of Secrets were left out. The branch's recording has them in many forms, so the file records a replay without them.
  const copy = await api.open(document);
  try {
    await whenReady(copy);
    return await fill(draft, copy.id, await draft.text('/run/file', copy.id), progress);
  } finally {
    await discard(copy.id).catch(() => undefined); // it may be gone already
  }
}

/** Closes a branch. A person who has the list of earlier runs does not find it there either. */
async function discard(branch: string): Promise<void> {
  const run = access.may('present') ? (await api.runs()).runs.find((each) => each.branch === branch) : undefined;
  await api.changeBranch(branch, 'close');
  if (run) await api.changeRun(run.id, 'delete');
}

/** The run goes on meanwhile; the file ends where its document does. */
async function fill(draft: Draft, branch: string, document: string, progress: Making['progress']): Promise<Made> {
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
