/** Starts lessons, and adds those that people bring. */
import { access } from '../state/access.svelte';
import { backend } from '../backends/current';
import { readTextFile } from '../model/textFile';
import { player } from '../player/player.svelte';
import { runCaptions } from '../player/runCaptions.svelte';
import { attempt } from '../actions/actions';
import { show, whenReady } from '../actions/branches';
import { currentPlace } from '../actions/place';
import { toasts } from '../state/toasts.svelte';
import { api, apiOf } from '../state/api';
import { currentBranch, PREPARED } from '../state/currentBranch.svelte';
import { dialogs } from '../state/dialogs.svelte';
import { route } from '../state/route.svelte';
import { store } from '../state/store.svelte';
import { localize, t } from '../text/index.svelte';
import { isHandIn, offerHandIn } from '../views/exercises/handIn';
import { sixteenMessages } from '../views/sequence/sixteenMessagesState.svelte';
import type { LessonRequest } from '../wire';
import './LessonFollower.svelte';
import './LiveScene.svelte';
import { lessonSource } from './lessonSource.svelte';
import { OwnLesson } from './ownLesson.svelte';
import { KEPT_LESSON, teaching } from '../actions/teaching.svelte';

const MOST_BYTES = 2 << 20; // as UTF-16; the server has the exact limit
const BEGINS_MS = 10_000;
const MANIFEST = /^(apiVersion|\s*\{?\s*"apiVersion")\s*:/m;
const PROGRESS = /^\s*\{\s*"format"\s*:\s*"progress\//;
const OWN_FORMAT = /^(format|\s*\{?\s*"(format|orrery)")\s*:\s*["']?\w+\/\d/m;

/** A page that was opened for a lesson has no run to fall back on. */
async function orHome(work: () => Promise<unknown>): Promise<void> {
  try {
    await access.known;
    await work();
  } catch (error) {
    if (currentBranch.id === PREPARED && !teaching.playing) store.goTo(currentBranch.home);
    throw error;
  }
}

function playOwn(lesson: OwnLesson): void {
  access.following = false;
  teaching.own = lesson;
  lessonSource.begin(lesson.playing);
}

/** The server keeps the position if others may follow it; otherwise this page does. */
export function openLesson(asked: LessonRequest, isForClass = () => true): Promise<void> {
  return orHome(async () => {
    if (sixteenMessages.on) sixteenMessages.close();
    if (!backend.keepsLesson || !access.may('present') || asked.alone || !isForClass()) return playOwn(await OwnLesson.start(asked));
    const { playing } = await api.lesson(asked);
    store.lesson ??= playing;
    if (teaching.own) await teaching.own.send({ action: 'end' });
    lessonSource.begin(playing);
  });
}

export const resumeLesson = (kept: string): Promise<void> => orHome(() => OwnLesson.resume(kept).then(playOwn, (error: unknown) => (sessionStorage.removeItem(KEPT_LESSON), Promise.reject(error))));

/** During a lesson it is a detour. */
export async function openScene(scene: string, presented: boolean): Promise<unknown> {
  if (teaching.leads && teaching.playing && !teaching.playing.lesson.scene) return lessonSource.begin(await teaching.request({ action: 'detour', id: scene }));
  teaching.playsOn = !presented;
  return openLesson({ action: 'start', id: `scene-${scene}` }, () => access.view.is_class);
}

export async function openLiveScene(scene: string): Promise<void> {
  if (teaching.leads && teaching.playing) await teaching.request({ action: 'end' });
  if (sixteenMessages.on) sixteenMessages.close();
  const from = runCaptions.home ?? currentBranch.home;
  const title = (await api.scenes()).find(({ id }) => id === scene)?.title ?? scene;
  const asked = currentPlace();
  const branch = await apiOf(currentBranch.home).scene(scene, localize(title));
  if (branch.id === currentBranch.id || (await show(await whenReady(branch), asked))) {
    runCaptions.home = branch.id === from ? null : from;
    route.set({ view: 'overview', choice: null, open: null });
    const isPlaying = () => runCaptions.record?.scene === scene && runCaptions.record.state === 'playing';
    for (const lateMs = performance.now() + BEGINS_MS; !isPlaying() && performance.now() < lateMs; ) await new Promise((resolve) => setTimeout(resolve, 50));
  }
  player.starting = null;
}

/** Puts a lesson, a course or an exam at the top of its list, and shows that; an exercise opens. `name`: of its file, for errors. */
export async function addLesson(text: string, name: string): Promise<void> {
  const added = await attempt(api.addLesson(text), (sentence) => toasts.say(`${name}: ${sentence}`, true));
  if (!added) return;
  if (added.exercise && !added.exam && !added.course) return (await import('../views/exercises/attempts.svelte')).attempts.showAnew(added.exercise);
  toasts.say(t('teach.added', { title: localize(added.title) }));
  if (added.warning) toasts.watch(localize(added.warning));
  route.set({ view: added.course ? 'course' : added.exam ? 'exercises' : 'scenes', part: added.exam || added.course ? added.id : '', choice: null });
}

/** A manifest opens in the dialog that applies it. */
export async function openDropped(file: File): Promise<void> {
  if (await isHandIn(file)) return offerHandIn(file);
  const text = file.size > MOST_BYTES ? undefined : await readTextFile(file);
  if (text && PROGRESS.test(text)) return (await import('../views/course/learner.svelte')).learner.take(text);
  if (!text || !MANIFEST.test(text) || OWN_FORMAT.test(text)) return openLessonFile(file);
  if (access.may('act')) [dialogs.draft, dialogs.yaml] = [text, true];
  else toasts.say(t('teach.manifest', { name: file.name }), true);
}

export async function openLessonFile(file: File): Promise<void> {
  const text = file.size > MOST_BYTES ? undefined : await readTextFile(file);
  if (text === undefined) toasts.say(t('teach.unreadable', { name: file.name }), true);
  else await addLesson(text, file.name);
}
