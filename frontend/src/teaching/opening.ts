/** Starts lessons, and adds those that people bring. */
import { readTextFile } from '../model/textFile';
import { attempt } from '../shell/actions';
import { presentation } from '../shell/presentation.svelte';
import { toasts } from '../shell/toasts.svelte';
import { api } from '../state/api';
import { route } from '../state/route.svelte';
import { localize, t } from '../text/index.svelte';
import { isHandIn, offerHandIn } from '../views/exercises/handIn';
import { teaching } from './teaching.svelte';

const MOST_BYTES = 2 << 20; // as UTF-16; the server has the exact limit

export async function startLesson(id: string, part = 0, alone = false, step = 0): Promise<void> {
  presentation.set(true); // full screen is allowed only right after a click
  if (await teaching.send('start', { id, number: part, step, alone })) route.set({ view: 'overview', choice: null });
  else presentation.set(false);
}

/** Puts a lesson at the top of the list, and shows that. `name`: of its file, for errors. */
export async function addLesson(text: string, name: string): Promise<void> {
  const added = await attempt(api.addLesson(text), (sentence) => toasts.say(`${name}: ${sentence}`, true));
  if (!added) return;
  toasts.say(t('teach.added', { title: localize(added.title) }));
  route.go('scenes');
}

export async function openDropped(file: File): Promise<void> {
  if (await isHandIn(file)) await offerHandIn(file);
  else await openLessonFile(file);
}

export async function openLessonFile(file: File): Promise<void> {
  const text = file.size > MOST_BYTES ? undefined : await readTextFile(file);
  if (text === undefined) toasts.say(t('teach.unreadable', { name: file.name }), true);
  else await addLesson(text, file.name);
}
