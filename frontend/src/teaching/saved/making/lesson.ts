/** Makes the file of a lesson from its prepared steps. */
import { api, ApiError } from '../../../state/api';
import { localize, t } from '../../../text/index.svelte';
import type { LessonView } from '../../../wire';
import { Draft, type Made, type Making } from './draft';

/** The steps are always saved, also beyond the file's limit, but not beyond this. */
const MOST_MB = 100;

export async function makeLessonFile({ id, title, parts }: LessonView, { signal, progress }: Making): Promise<Made> {
  const draft = await Draft.begin(
    signal,
    parts.reduce((sum, { minutes }) => sum + minutes, 0),
  );
  const [script] = await Promise.all([
    api.script(id),
    api.prepare(id, 0),
    draft.copy('/faults', '/atlas', '/keywords'),
  ]);
  await draft.add([
    [`/lesson/script?id=${id}`, 200, script],
    ['/contents/lesson', 200, script.lesson],
  ]);
  const steps = new Map(
    script.sections.flatMap((section) =>
      Array.from(
        { length: section.captions - section.first },
        (_, step) => [`${section.key}/${step}`, section.title] as const,
      ),
    ),
  );
  let done = 0;
  for (const [path, section] of steps) {
    const fits = await draft
      .addPrepared(path, MOST_MB * 1e6 - draft.omissions.limitBytes + draft.room)
      .catch((error: unknown) => {
        throw error instanceof ApiError && error.status
          ? new Error(t('saved.sectionFailed', { title: localize(section), reason: error.message }))
          : error;
      });
    if (!fits) throw new Error(t('saved.tooLarge', { size: MOST_MB }));
    progress((0.9 * (done += 1)) / steps.size);
  }
  // A step's details continue those of the step before, so a section has them up to the first that does not fit.
  let cut = '';
  for (const path of steps.keys()) {
    const [key = ''] = path.split('/');
    if (key !== cut && !(await draft.addPrepared(`${path}-details`, draft.room))) cut = key;
    draft.count('steps', 1, Number(key === cut));
    progress(0.8 + (0.1 * (done += 1)) / steps.size);
  }
  return draft.finish('lesson', `orrery-${id}`, localize(title));
}
