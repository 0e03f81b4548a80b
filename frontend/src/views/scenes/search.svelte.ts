/** What is searched in the list of scenes. It stays while a scene is played. */
import { route } from '../../state/route.svelte';
import { settings } from '../../state/settings.svelte';
import type { Words } from '../../wire';

class SceneSearch {
  text = $state('');

  /** Opens the list at the scene or concept with this title. */
  show(title: Words): void {
    this.text = title[settings.language];
    route.set({ view: 'scenes', choice: null });
  }
}

export const sceneSearch = new SceneSearch();
