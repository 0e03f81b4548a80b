/**
 * The views. A new one is a folder in views/, a name in `VIEWS` of state/route.svelte.ts, a line below, an entry in
 * entries.ts, a page in manual.ts, and an icon and a text with the same name.
 * Each view is loaded when it is first opened, so that the first screen loads fast.
 */
import type { Component } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import type { ViewName } from '../state/route.svelte';
import OverviewView from '../views/overview/OverviewView.svelte';

type Load = () => Promise<{ default: Component }>;

const scenes: Load = () => import('../teaching/scenes/ScenesView.svelte');

const LOADS: Record<ViewName, Load> = {
  overview: () => Promise.resolve({ default: OverviewView }),
  applications: () => import('../views/applications/ApplicationsView.svelte'),
  pictures: () => import('../teaching/PicturesView.svelte'),
  stage: () => import('../pictures/stage/Stage.svelte'),
  sequence: () => import('../views/sequence/SequenceView.svelte'),
  raft: () => import('../views/raft/RaftView.svelte'),
  scheduling: () => import('../views/scheduling/SchedulingView.svelte'),
  explain: () => import('../views/explain/ExplainView.svelte'),
  objects: () => import('../views/objects/ObjectsView.svelte'),
  events: () => import('../views/events/EventsView.svelte'),
  terminal: () => import('../views/terminal/TerminalView.svelte'),
  charts: () => import('../views/charts/ChartsView.svelte'),
  compare: () => import('../views/compare/CompareView.svelte'),
  scenes,
  atlas: scenes,
  access: () => import('../views/access/AccessView.svelte'),
  exercises: () => import('../views/exercises/ExercisesView.svelte'),
  exercise: () => import('../views/exercises/Lab.svelte'),
  course: () => import('../views/course/CourseView.svelte'),
  check: () => import('../views/check/CheckView.svelte'),
};

/** The Overview is part of the first bundle. */
export const loadedViews = new SvelteMap<ViewName, Component>([['overview', OverviewView]]);

export async function loadView(view: ViewName): Promise<Component> {
  if (!loadedViews.has(view)) loadedViews.set(view, (await LOADS[view]()).default);
  return loadedViews.get(view)!;
}
