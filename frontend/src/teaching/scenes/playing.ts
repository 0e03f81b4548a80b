/** Starts scenes and lessons. What plays them is loaded only then. */
import { player } from '../../player/player.svelte';
import { attempt } from '../../actions/actions';
import { presentation } from '../../settings/presentation.svelte';
import { currentBranch } from '../../state/currentBranch.svelte';
import { KEPT_LESSON } from '../../actions/teaching.svelte';
import type * as opening from '../opening';

type Opening = typeof opening;

/** `title`: stands on the screen until the first step does. Full screen is allowed only right after a click. */
async function start(title: string, fillsScreen: boolean, open: (opening: Opening) => Promise<unknown>): Promise<void> {
  player.starting = title;
  if (fillsScreen) presentation.set(true);
  const loading = import('../opening'); // with a `then` on it, Vite would report a refusal as a missing part
  if (await attempt(loading.then(open).then(() => true))) return;
  player.starting = null;
  presentation.set(false);
}

/** Plays a prepared scene. `presented`: it fills the screen, and waits at each caption. */
export const playScene = (scene: string, title: string, presented: boolean): Promise<void> => start(title, presented, (opening) => opening.openScene(scene, presented));
/** Plays a scene on the user's own cluster, or on a new one if that is in use. */
export const playLive = (scene: string, title: string): Promise<void> => start(title, false, (opening) => opening.openLiveScene(scene));
export const playLesson = (id: string, title: string, alone: boolean, number = 0, step = 0): Promise<void> => start(title, true, (opening) => opening.openLesson({ action: 'start', id, alone, number, step }));

function keptLesson(): string {
  try {
    return sessionStorage.getItem(KEPT_LESSON) ?? '';
  } catch {
    return '';
  }
}

/** Starts the scene or lesson of an address such as `#/present/leader-crash` or `#/teach/lecture/2`, now and when the address
 * changes; after a reload, continues the page's own. Returns a function that stops listening. */
export function playByAddress(): () => void {
  const read = () => {
    const [, kind, id, part = 1, step = 1] = /^#\/(present|teach|study)\/([^/?]+)(?:\/(\d+))?(?:\/(\d+))?/.exec(location.hash) ?? [];
    if (!id) return false;
    history.replaceState(null, '', '#/'); // a reload must not start it again
    void (kind === 'present' ? playScene(id, '', true) : playLesson(id, '', kind === 'study', Math.max(0, Number(part) - 1), Math.max(0, Number(step) - 1)));
    return true;
  };
  const kept = keptLesson();
  const [, format, exported] = /^#\/export\/(\w+)\/(.+)/.exec(location.hash) ?? [];
  if (exported && 'orreryExported' in window) void import('../exporting').then(({ exportLesson }) => exportLesson(format!, exported));
  const isAsked = read();
  if (kept && !isAsked) void start('', false, (opening) => opening.resumeLesson(kept));
  if (kept || isAsked) currentBranch.awaitPrepared();
  addEventListener('hashchange', read);
  return () => removeEventListener('hashchange', read);
}
