import { expect, it } from 'vitest';
import type { ConceptView, SceneView } from '../../wire';
import { chaptersOf, sceneAfter } from './chapters';

const scene = (id: string, chapter: string): SceneView => ({
  id, chapter, chapter_title: { ko: chapter, en: chapter }, title: { ko: id, en: id }, text: { ko: '', en: '' }, steps: 3, own_cluster: false,
});

it('groups scenes by chapter, and keeps the order of chapters and scenes', () => {
  const chapters = chaptersOf([scene('first', 'whole'), scene('second', 'whole'), scene('crash', 'failure'), scene('third', 'whole')]);
  expect(chapters.map((chapter) => [chapter.id, chapter.scenes.map((each) => each.id)])).toEqual([
    ['whole', ['first', 'second', 'third']],
    ['failure', ['crash']],
  ]);
});

const concept = (id: string, en: string, of: string): ConceptView => ({
  id, title: { en, ko: '선거' }, text: { en: '', ko: '' }, scene: of, scene_title: { en: of, ko: of }, page: '', step: '',
});

it('finds scenes by their own words and by those of their concepts, in either language', () => {
  const scenes = [scene('first', 'whole'), scene('crash', 'failure')];
  const concepts = [concept('RAFT-01', 'Leader election', 'crash'), concept('RAFT-02', 'Terms', 'crash')];
  const found = (search: string) => chaptersOf(scenes, concepts, search).flatMap((chapter) => chapter.scenes.map(({ id, found }) => [id, ...found.map((each) => each.id)]));
  expect(found('')).toEqual([['first'], ['crash']]);
  expect(found('FIRST')).toEqual([['first']]);
  expect(found('election leader')).toEqual([['crash', 'RAFT-01']]);
  expect(found('선거')).toEqual([['crash', 'RAFT-01', 'RAFT-02']]);
  expect(found('nothing')).toEqual([]);
});

it('the next scene is the next one in the list, also across chapters', () => {
  const scenes = [scene('first', 'whole'), scene('crash', 'failure'), scene('second', 'whole')];
  expect(['first', 'second', 'crash', 'unknown'].map((id) => sceneAfter(scenes, id)?.id)).toEqual(['second', 'crash', undefined, undefined]);
});
