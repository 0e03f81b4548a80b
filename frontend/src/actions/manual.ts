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

/** Opens the help for the view, or for the lesson if this window leads one. */
export function openManual(): void {
  const isInLesson = teaching.isDesk || (store.prepared !== '' && teaching.leads);
  window.open(`manual/${PAGES[isInLesson ? 'lesson' : route.view]}`, '_blank', 'noopener');
}
