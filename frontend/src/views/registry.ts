/**
 * The views. A new one is a folder here, a name in `VIEWS` of state/route.svelte.ts, a line below, an entry in
 * shell/entries.ts, and an icon and a text with the same name. Each view is loaded when it is first opened, so that the first screen loads fast.
 */
import type { Component } from 'svelte';
import { SvelteMap } from 'svelte/reactivity';
import type { ViewName } from '../state/route.svelte';
import OverviewView from './overview/OverviewView.svelte';

type Load = () => Promise<{ default: Component }>;

const scenes: Load = () => import('./scenes/ScenesView.svelte');

const LOADS: Record<ViewName, Load> = {
  overview: () => Promise.resolve({ default: OverviewView }),
  applications: () => import('./applications/ApplicationsView.svelte'),
  pictures: () => import('./pictures/PicturesView.svelte'),
  stage: () => import('../stage/Stage.svelte'),
  sequence: () => import('./sequence/SequenceView.svelte'),
  raft: () => import('./raft/RaftView.svelte'),
  scheduling: () => import('./scheduling/SchedulingView.svelte'),
  explain: () => import('./explain/ExplainView.svelte'),
  objects: () => import('./objects/ObjectsView.svelte'),
  events: () => import('./events/EventsView.svelte'),
  terminal: () => import('./terminal/TerminalView.svelte'),
  charts: () => import('./charts/ChartsView.svelte'),
  compare: () => import('./compare/CompareView.svelte'),
  scenes,
  atlas: scenes,
  access: () => import('./access/AccessView.svelte'),
  exercises: () => import('./exercises/ExercisesView.svelte'),
  exercise: () => import('./exercises/Lab.svelte'),
};

/** The Overview is part of the first bundle. */
export const loadedViews = new SvelteMap<ViewName, Component>([['overview', OverviewView]]);

export async function loadView(view: ViewName): Promise<Component> {
  if (!loadedViews.has(view)) loadedViews.set(view, (await LOADS[view]()).default);
  return loadedViews.get(view)!;
}
