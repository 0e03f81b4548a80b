/** What is searched in the list of scenes. It stays while a scene is played. */
import { route } from '../../state/route.svelte';
import { settings } from '../../settings/settings.svelte';
import type { KeywordView, Words } from '../../wire';

class SceneSearch {
  text = $state('');
  /** Only its concepts are listed. */
  keyword = $state.raw<KeywordView | null>(null);

  /** Opens the list at the concepts of a keyword; null: at all. */
  index(keyword: KeywordView | null): void {
    [this.text, this.keyword] = ['', keyword];
    route.set({ view: 'atlas', choice: null });
  }

  /** Opens the list at the scene or concept with this title. */
  show(title: Words): void {
    [this.text, this.keyword] = [title[settings.language], null];
    route.set({ view: 'scenes', choice: null });
  }
}

export const sceneSearch = new SceneSearch();
