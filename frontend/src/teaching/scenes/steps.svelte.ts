/** Shows what each step of a scene is about: opens its view, and marks its subjects. For the strip with the caption. */
import { untrack } from 'svelte';
import { access } from '../../state/access.svelte';
import { changes } from '../../pictures/figure/changes.svelte';
import { camera } from '../../pictures/stage/camera.svelte';
import { spotlight } from '../../pictures/stage/inside/spotlight.svelte';
import { route } from '../../state/route.svelte';
import { store } from '../../state/store.svelte';
import { teaching } from '../../actions/teaching.svelte';
import { exercise } from '../../state/exercise.svelte';
import { highlight } from './marking';
import { player } from '../../player/player.svelte';
import { placeOf } from './showing';

export function showSteps(): void {
  const show = $derived(player.step?.show);
  const marks = $derived(show?.marks.join('|') ?? '');
  /** Changes with each step. A step opens its view only once, so a view that the user opens stays until the next step. */
  const step = $derived(`${player.returns} ${player.step?.id} ${show?.view} ${show?.open} ${marks}`);

  // What has changed is marked as long as the picture is that of the previous step.
  let last = { number: 0, view: '' };
  $effect.pre(() => {
    const now = { number: (player.step?.number ?? -1) + 1, view: show?.view ?? '' };
    if (now.number !== last.number || now.view !== last.view) changes.step(now.view === last.view && now.number === last.number + 1);
    last = now;
  });
  $effect(() => () => changes.step(false));

  $effect.pre(() => {
    void step;
    if (!access.actsHere && !access.following && !teaching.own) return; // people who look around stay where they are
    untrack(() => {
      if (exercise.moving) return; // the scene is that of the branch which the page is leaving
      // If the page is opened after the scene has ended, it keeps the view from its address.
      if (player.step?.isChanged && !show && route.view === 'pictures') route.go(route.cluster);
      if (!show || player.step?.state !== 'playing') return;
      const place = placeOf(show, (uid) => store.table('pod').get(`pod/${uid}`));
      camera.before = null;
      if (place.view === 'stage' && !place.open && !route.open) camera.home();
      player.chosen = place.choice;
      route.set(place, true);
    });
  });
  $effect(() => {
    spotlight.point(marks.split('|'));
    return () => spotlight.point([]);
  });
  $effect(() => highlight(marks ? marks.split('|') : []));
}
