/** The page of the manual that explains each view. */
import { route, type ViewName } from '../state/route.svelte';

const PAGES: Record<ViewName, string> = {
  overview: 'start/tour.html',
  applications: 'learning/requests.html',
  pictures: 'reference/views.html#other-views',
  stage: 'start/tour.html',
  sequence: 'reference/time.html#flows',
  raft: 'reference/views.html#other-views',
  scheduling: 'workloads/pending-pods.html',
  explain: 'reference/explain.html',
  objects: 'reference/views.html#objects-and-logs',
  events: 'reference/time.html#flows',
  terminal: 'learning/terminal.html',
  charts: 'reference/views.html#other-views',
  compare: 'reference/time.html#branches',
  scenes: 'teaching/first-class.html',
  atlas: 'reference/scenes.html',
  access: 'reference/api-server.html',
  exercises: 'learning/course.html#exercises',
  exercise: 'learning/course.html',
  course: 'learning/course.html',
  check: 'workloads/check.html',
};

export const openManual = (): void => void window.open(`manual/${PAGES[route.view]}`, '_blank', 'noopener');
