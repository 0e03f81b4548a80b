/** Makes the file of a lesson: the server plays each section in its own branch as fast as it can; the recording plays at the normal pace. */
import type { ChapterText } from '../../model/recording';
import { serverFile } from '../../state/api';
import { currentBranch } from '../../state/currentBranch.svelte';
import { site } from '../../state/server';
import { localize, t } from '../../text/index.svelte';
import type { LessonScript, LessonView, RecordingIndex, Rehearsal, ScriptSection } from '../../wire';
import { pathOf, type Take } from '../contents';
import { sceneIn, stateAfter, trimmed } from '../recordings';
import { collectDetails } from './details';
import { Draft, type Made, type Making } from './draft';

/** A static site's worker has one thread. */
const AT_ONCE = site ? 1 : 2;
/** The steps are always saved, also beyond the file's limit, but not beyond this. */
const MOST_MB = 100;
/** Of a section's room; the rest is left for the recordings of later ones. */
const DETAILS_ROOM = 0.7;

/** Cuts off the preparation, and finds where each caption is reached. */
function takeOf({ snapshot, batches }: ChapterText, { first, captions }: ScriptSection, results: Take['results']): Take | null {
  const scenes = batches.map(sceneIn);
  const begin = scenes.findIndex((scene) => scene?.say && scene.step === first) + 1;
  const ends = Array.from({ length: captions - first }, (_, at) => scenes.findIndex((scene) => scene?.waits && scene.step === first + at) + 1 - begin);
  if (begin === 0 || ends.some((end) => end < 0)) return null;
  const start = stateAfter(snapshot, batches.slice(0, begin));
  return { snapshot: { ...start, run: { ...start.run, horizon_ns: start.now_ns } }, batches: batches.slice(begin, begin + ends.at(-1)!), ends, results };
}

async function play(draft: Draft, branch: string, section: ScriptSection): Promise<Take> {
  let played: Rehearsal;
  do played = await draft.ask<Rehearsal>('/scene/rehearse', branch, {});
  while (!played.is_over);
  const texts: ChapterText[] = [];
  for (const { number } of (await draft.ask<RecordingIndex>('/recording', branch)).chapters) texts.push(await draft.ask(`/recording/${number}`, branch));
  const take = texts[0] && takeOf(trimmed({ snapshot: texts[0].snapshot, batches: texts.flatMap(({ batches }) => batches) }, Infinity), section, played.results);
  if (!take) throw new Error(t('saved.sectionFailed', { title: localize(section.title), reason: played.problem ? localize(played.problem) : t('saved.noRecording') }));
  return take;
}

export async function makeLessonFile({ id, title, parts }: LessonView, { signal, progress }: Making): Promise<Made> {
  const draft = await Draft.begin(signal, parts.reduce((sum, { minutes }) => sum + minutes, 0));
  const script = await draft.ask<LessonScript>(pathOf('/lesson/script', { id }), 'main');
  await draft.copy('/faults', '/atlas', '/keywords');
  await draft.add([[0, '/contents/lesson', [200, script]]]);
  const weights = script.sections.map(({ first, captions }) => captions - first + 1);
  const done = weights.map(() => 0);
  const sum = (numbers: number[]) => numbers.reduce((all, each) => all + each, 0);
  const waiting = [...script.sections.keys()];
  let promised = 0;

  async function save(section: number): Promise<void> {
    const tell = (share: number) => {
      done[section] = share * weights[section]!;
      progress(sum(done) / sum(weights));
    };
    const branch = await draft.ask<string>('/lesson/rehearsal', 'main', { id, section });
    try {
      tell(0.2);
      const take = await play(draft, branch, script.sections[section]!);
      if (!(await draft.add([[section, '/contents/take', [200, take]]], MOST_MB * 1e6 - draft.omissions.limitBytes + draft.room))) throw new Error(t('saved.tooLarge', { size: MOST_MB }));
      const room = (DETAILS_ROOM * (draft.room - promised) * weights[section]!) / sum([section, ...waiting].map((each) => weights[each]!));
      promised += room;
      await collectDetails(draft, { branch, section, recording: take, room, isThorough: false, progress: (share) => tell(0.5 + share / 2) });
      promised -= room;
      tell(1);
    } finally {
      // Also after a cancellation. If it fails, the server ends the branch later.
      await serverFile(currentBranch.path('/api/lesson/rehearsal/end', branch), { method: 'POST', body: '{}' }).catch(() => undefined);
    }
  }

  const work = async () => {
    try {
      for (let section = waiting.shift(); section !== undefined; section = waiting.shift()) await save(section);
    } finally {
      waiting.length = 0;
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  return draft.finish('lesson', `orrery-${id}`, localize(title));
}
