/** Shows the stage next to the view or, in a small window, instead of it. */
import { route } from '../state/route.svelte';
import { settings } from '../settings/settings.svelte';

export function toggleStage(): void {
  if (route.isCluster) {
    settings.beside = true;
    route.go(route.before);
  } else if (settings.roomForTwo) settings.beside = !settings.beside;
  else route.go(route.cluster);
}
