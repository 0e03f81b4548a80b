/** The page of the manual that explains each view. */
import { route, type ViewName } from '../state/route.svelte';
import { store } from '../state/store.svelte';
import { teaching } from './teaching.svelte';

const PAGES: Record<ViewName | 'lesson', string> = {
  lesson: 'teaching/first-class.html#during-the-lesson',
  overview: 'start/tour.html',
  applications: 'learning/requests.html',
  pictures: 'reference/views.html#pictures',
  stage: 'start/tour.html',
  sequence: 'reference/time.html#flows',
  raft: 'reference/views.html#raft',
  scheduling: 'workloads/pending-pods.html',
  explain: 'reference/explain.html',
  objects: 'reference/views.html#objects-and-logs',
  events: 'reference/time.html#flows',
  terminal: 'learning/terminal.html',
  charts: 'reference/views.html#charts',
  compare: 'reference/time.html#branches',
  scenes: 'teaching/first-class.html',
  atlas: 'reference/scenes.html',
  access: 'reference/api-server.html',
  exercises: 'learning/course.html#exercises',
  exercise: 'learning/course.html',
  course: 'learning/course.html',
  check: 'workloads/check.html',
};

export const openPage = (name: keyof typeof PAGES): void =>
  void window.open(`manual/${PAGES[name]}`, '_blank', 'noopener');

/** Opens the help for the view, or for the lesson while this window leads through a prepared step. */
export const openManual = (): void => openPage(store.prepared !== '' && teaching.leads ? 'lesson' : route.view);
