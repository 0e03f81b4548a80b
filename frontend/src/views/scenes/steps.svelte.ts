/** Shows what each step of a scene is about: opens its view, and marks its subjects. For the strip with the caption. */
import { untrack } from 'svelte';
import { access } from '../../access/access.svelte';
import { changes } from '../../figure/changes.svelte';
import { camera } from '../../stage/camera.svelte';
import { spotlight } from '../../stage/inside/spotlight.svelte';
import { route } from '../../state/route.svelte';
import { store } from '../../state/store.svelte';
import type { SceneRecord } from '../../wire';
import { exercise } from '../exercises/exercise.svelte';
import { highlight } from './marking';
import { presenter } from './presenter.svelte';
import { placeOf } from './showing';

export function showSteps(sceneNow: () => SceneRecord | undefined): void {
  const scene = $derived(sceneNow());
  const marks = $derived(presenter.show?.marks.join('|') ?? '');
  /** Changes with each step. A step opens its view only once, so a view that the user opens stays until the next step. */
  const step = $derived(`${scene?.scene} ${scene?.step} ${presenter.show?.view} ${presenter.show?.open} ${marks}`);

  // What has changed is marked as long as the picture is that of the previous step.
  let last = { number: 0, view: '' };
  $effect.pre(() => {
    const now = { number: scene ? Math.min(scene.steps, scene.step + 1) : 0, view: presenter.show?.view ?? '' };
    if (now.number !== last.number || now.view !== last.view) changes.step(now.view === last.view && now.number === last.number + 1);
    last = now;
  });
  $effect(() => () => changes.step(false));

  $effect(() => {
    void step;
    if (!access.actsHere && !access.following) return; // people who look around stay where they are
    untrack(() => {
      if (exercise.moving) return; // the scene is that of the branch which the page is leaving
      // If the page is opened after the scene has ended, it keeps the view from its address.
      if (!presenter.show || (scene?.state !== 'playing' && !presenter.replay)) return;
      const place = placeOf(presenter.show, (uid) => store.table('pod').get(`pod/${uid}`));
      camera.before = null;
      if (place.view === 'stage' && !place.open && !route.open) camera.home();
      presenter.chosen = place.choice;
      route.set(place);
    });
  });
  $effect(() => {
    spotlight.point(marks.split('|'));
    return () => spotlight.point([]);
  });
  $effect(() => highlight(marks ? marks.split('|') : []));
}
