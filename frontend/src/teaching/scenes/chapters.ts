/** Groups scenes by chapter, in the order in which the server lists them, and searches in them and in their concepts. */
import { matches, searchable, wordsOf } from '../../text/search';
import type { ConceptView, SceneView } from '../../wire';

export interface ListedScene extends SceneView {
  /** The concepts that the scene shows, and those of them that match the search. */
  concepts: ConceptView[];
  found: ConceptView[];
}

export interface Chapter {
  id: string;
  title: SceneView['chapter_title'];
  scenes: ListedScene[];
}

/** The scenes that contain every word of the search in either language, or have a concept that does. */
export function chaptersOf(scenes: readonly SceneView[], all: readonly ConceptView[] = [], search = ''): Chapter[] {
  const words = wordsOf(search);
  const chapters = new Map<string, Chapter>();
  for (const scene of scenes) {
    const concepts = all.filter((concept) => concept.scene === scene.id);
    const found = words.length === 0 ? [] : concepts.filter(({ id, title, text }) => matches(searchable(id, title, text), words));
    if (found.length === 0 && !matches(searchable(scene.id, scene.title, scene.text, scene.chapter_title), words)) continue;
    const chapter = chapters.get(scene.chapter) ?? { id: scene.chapter, title: scene.chapter_title, scenes: [] };
    chapter.scenes.push({ ...scene, concepts, found });
    chapters.set(scene.chapter, chapter);
  }
  return [...chapters.values()];
}

/** The scene that the list shows after this one. */
export function sceneAfter(scenes: readonly SceneView[], id: string): SceneView | undefined {
  const listed = chaptersOf(scenes).flatMap((chapter) => chapter.scenes);
  const at = listed.findIndex((scene) => scene.id === id);
  return at < 0 ? undefined : listed[at + 1];
}
