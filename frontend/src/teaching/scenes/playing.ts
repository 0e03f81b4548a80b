/** Starts scenes and lessons. What plays them is loaded only then. */
import { player } from '../../player/player.svelte';
import { attempt } from '../../actions/actions';
import { presentation } from '../../settings/presentation.svelte';
import { currentBranch } from '../../state/currentBranch.svelte';
import { api } from '../../state/api';
import { formatAddress, PLAY_ADDRESS, route } from '../../state/route.svelte';
import { localize } from '../../text/index.svelte';
import { KEPT_LESSON, teaching } from '../../actions/teaching.svelte';
import type * as opening from '../opening';

type Opening = typeof opening;

/** `title`: stands on the screen until the first step does; null: the present step stays until then.
 * Full screen is allowed only right after a click. */
async function start(
  title: string | null,
  fillsScreen: boolean,
  open: (opening: Opening) => Promise<unknown>,
): Promise<void> {
  player.starting = title;
  if (fillsScreen) presentation.set(true);
  const loading = import('../opening'); // with a `then` on it, Vite would report a refusal as a missing part
  if (await attempt(loading.then(open).then(() => true))) return;
  player.starting = null;
  presentation.set(false);
}

/** Plays a prepared scene. `presented`: it fills the screen, and waits at each caption. */
export const playScene = (scene: string, title: string, presented: boolean): Promise<void> =>
  start(title, presented, (opening) => opening.openScene(scene, presented));
/** Plays a scene on the user's own cluster, or on a new one if that is in use. */
export const playLive = (scene: string, title: string): Promise<void> =>
  start(title, false, (opening) => opening.openLiveScene(scene));
export const playLesson = (
  id: string,
  title: string | null,
  alone: boolean,
  number = 0,
  step: number | null = null,
): Promise<void> => start(title, true, (opening) => opening.openLesson({ action: 'start', id, alone, number, step }));

/** A link to an exercise or to the course ends it; a reload there does not. */
function keptLesson(): string {
  try {
    const isLinked =
      (performance.getEntriesByType('navigation')[0] as PerformanceNavigationTiming | undefined)?.type === 'navigate';
    if (isLinked && route.isExercises) sessionStorage.removeItem(KEPT_LESSON);
    return sessionStorage.getItem(KEPT_LESSON) ?? '';
  } catch {
    return '';
  }
}

async function showTitle(id: string, isScene: boolean): Promise<void> {
  const all = await (isScene ? api.scenes() : api.lessons().then(({ lessons }) => lessons)).catch(() => []); // the start tells what is wrong
  if (player.starting === '') player.starting = localize(all.find((each) => each.id === id)?.title ?? '');
}

/** Starts the scene or lesson of an address, now and when the address changes; after a reload, continues the page's own. Returns a
 * function that stops listening. */
export function playByAddress(): () => void {
  const read = () => {
    const [, kind, id, part = 1, step] = PLAY_ADDRESS.exec(location.hash) ?? [];
    if (!id) return false;
    history.replaceState('view', '', formatAddress(route)); // a reload must not start it again
    const isOn = player.step !== null && teaching.playing?.lesson.id === id;
    void (kind === 'present'
      ? playScene(id, '', true)
      : playLesson(
          id,
          isOn ? null : '',
          kind === 'study',
          Math.max(0, Number(part) - 1),
          step ? Math.max(0, Number(step) - 1) : null,
        ));
    if (!isOn) void showTitle(id, kind === 'present');
    return true;
  };
  const kept = keptLesson();
  const [, format, exported] = /^#\/export\/(\w+)\/(.+)/.exec(location.hash) ?? [];
  if (exported && 'orreryExported' in window)
    void import('../exporting').then(({ exportLesson }) => exportLesson(format!, exported));
  const isAsked = read();
  if (kept && !isAsked) void start('', false, (opening) => opening.resumeLesson(kept));
  if (kept) currentBranch.go('main'); // the branch in the address was its live copy
  if (kept || isAsked) currentBranch.awaitPrepared();
  addEventListener('hashchange', read);
  return () => removeEventListener('hashchange', read);
}
