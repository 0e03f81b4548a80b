/** Everything that the search can find, and what choosing it does. */
import { access } from '../../state/access.svelte';
import { iconOf } from '../../parts/icons';
import { searchable } from '../../text/search';
import { api } from '../../state/api';
import { type Choice, choiceOf, route, VIEWS } from '../../state/route.svelte';
import { dialogs } from '../../state/dialogs.svelte';
import { store } from '../../state/store.svelte';
import { inBoth, localize, t, type TextKey } from '../../text/index.svelte';
import type { DisplayText, ExerciseCard } from '../../wire';
import { playScene } from '../../teaching/scenes/playing';
import { sceneSearch } from '../../teaching/scenes/search.svelte';
import { nameOf } from '../../actions/menus/groups';
import { COMMANDS } from '../commands';
import { ENTRIES } from '../entries';
import type { Finding } from './ranking';


function finding(kind: Finding['kind'], icon: Finding['icon'], title: DisplayText, run: Finding['run'], detail: DisplayText = '', ...about: DisplayText[]): Finding {
  return { kind, icon, run, title: localize(title), detail: localize(detail), names: searchable(title), about: searchable(detail, ...about) };
}

/** Views and commands. */
export function ofThePage(): Finding[] {
  const views = VIEWS.flatMap((view) => {
    if (view === 'exercise') return []; // each is found by its title
    if (store.inExam && view !== 'exercises') return [];
    const entry = ENTRIES.find(({ views }) => views.includes(view))!;
    return access.may(entry.need) ? [finding('view', view, inBoth(`view.${view}`), () => route.go(view), '', inBoth(entry.word))] : [];
  });
  const commands = Object.values(COMMANDS).filter(({ need }) => access.may(need));
  return [...views, ...commands.map(({ icon, word, run }) => finding('action', icon, inBoth(word), run))];
}

/** Machines and their processes. */
export function ofTheMachines(): Finding[] {
  const hosts = [...store.table('host').values()].map(({ name }) => ({ choice: { kind: 'host', id: name } as Choice, icon: 'node' as const }));
  const components = [...store.table('component').values()].map(({ id, name }) => ({ choice: { kind: 'component', id } as Choice, icon: iconOf(name) }));
  return [...hosts, ...components].map(({ choice, icon }) => finding('object', icon, nameOf(choice), () => route.set({ view: route.cluster, choice }), '', String(choice.id)));
}

/** During an exam, only its tasks can be opened. */
async function openExercises(): Promise<ExerciseCard[]> {
  const { exams, exercises } = await api.exercises();
  return store.inExam ? exams.flatMap((exam) => (exam.left_s ? exam.exercises : [])) : exercises;
}

/** What only the server knows; each list arrives by itself. */
export const OF_THE_SERVER: readonly (() => Promise<Finding[]>)[] = [
  async () =>
    (await api.scenes()).map(({ id, title, text, chapter_title }) =>
      finding('scene', 'scenes', title, () => (access.may('faults') ? playScene(id, localize(title), false) : sceneSearch.show(title)), chapter_title, text, id),
    ),
  async () =>
    (await openExercises()).map(({ id, title, topic }) =>
      finding('exercise', 'exercises', title, () => route.set({ view: 'exercise', part: id, choice: null }), inBoth(`exercise.topic.${topic}`), id),
    ),
  async () =>
    (await api.courses()).flatMap(({ chapters, glossary }) => [
      ...chapters.map(({ id, title, text }) => finding('chapter', 'course', title, () => route.set({ view: 'exercise', part: id, choice: null }), '', text, id)),
      ...glossary.map(({ id, name, text }) => ({ ...finding('term', 'course', name, () => (dialogs.term = id), '', text), names: searchable(name, id), detail: localize(text).replaceAll('`', '').split(/(?<=\.) /)[0]! })),
    ]),
  async () => (await api.atlas()).map(({ title, text, scene_title }) => finding('concept', 'atlas', title, () => sceneSearch.show(title), scene_title, text)),
  async () => (await api.pictures('')).map(({ name, title, text }) => finding('picture', 'pictures', title, () => route.set({ view: 'pictures', part: name, choice: null }), '', text, name)),
  async () =>
    (await api.objects(store.live ? null : Math.round(store.ns))).rows.map((row) =>
      finding('object', 'objects', row.name, () => route.set({ view: 'objects', choice: choiceOf(row) }), `${row.kind} ${row.namespace}`.trim()),
    ),
];
