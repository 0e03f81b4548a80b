import { attempt } from '../../shell/actions';
import { show, whenReady } from '../../shell/branches';
import { currentPlace } from '../../shell/place';
import { presentation } from '../../shell/presentation.svelte';
import { api } from '../../state/api';
import { currentBranch } from '../../state/currentBranch.svelte';
import { route } from '../../state/route.svelte';
import { store } from '../../state/store.svelte';
import { teaching } from '../../teaching/teaching.svelte';
import { localize } from '../../text/index.svelte';
import { lesson } from '../sequence/lesson.svelte';
import { presenter } from './presenter.svelte';

/** Starts a scene and shows it: on the branch with the scene's cluster. `presented`: it fills the screen, and pauses at each
 * caption until the presenter continues. */
export async function play(scene: string, title: string, presented: boolean): Promise<void> {
  if (store.lesson && teaching.leads) return void (await teaching.send('detour', { id: scene }));
  const from = presenter.home ?? currentBranch.id;
  const asked = currentPlace();
  lesson.close();
  presenter.starting = title;
  if (presented) presentation.set(true);
  try {
    const branch = await attempt(api.scene(scene, title, presented));
    if (!branch || (branch.id !== currentBranch.id && !(await attempt(whenReady(branch).then((made) => show(made, asked)))))) return presentation.set(false);
    presenter.home = branch.id === from ? null : from;
    if (!store.table('scene').get('scene')?.show || store.table('scene').get('scene')?.scene !== scene) route.set({ view: 'overview', choice: null, open: null });
    await presenter.begun(scene);
  } finally {
    presenter.starting = '';
  }
}

/** Starts the scene or lesson of an address such as `#/present/leader-crash` or `#/teach/lecture/2`, now and when the address changes. Returns a function that
 * stops listening. */
export function presentByAddress(): () => void {
  const read = async () => {
    const [, kind, id, part, step] = /^#\/(present|teach|study)\/([^/?]+)(?:\/(\d+))?(?:\/(\d+))?/.exec(location.hash) ?? [];
    if (!id) return;
    history.replaceState(null, '', '#/'); // a reload must not start it again
    if (kind !== 'present') return (await import('../../teaching/opening')).startLesson(id, Math.max(0, Number(part ?? 1) - 1), kind === 'study', Math.max(0, Number(step ?? 1) - 1));
    if (!store.lesson) presenter.starting = id;
    const title = (await attempt(api.scenes()))?.find((scene) => scene.id === id)?.title ?? id;
    await play(id, localize(title), true);
  };
  void read();
  addEventListener('hashchange', read);
  return () => removeEventListener('hashchange', read);
}
