/**
 * The one player. Its position is a step of a source: a prepared lesson or scene, the captions in a run's own recording, or the
 * sixteen messages. Caption, picture and keys all come from that step, so they change together.
 */
import { type Choice, route, type ViewName } from '../state/route.svelte';
import type { Figure, SceneFocus, SceneRecord, Words } from '../wire';

export interface Step {
  /** Changes with each step. */
  id: string;
  /** Its scene's id; "" in a lesson. */
  scene: string;
  title: Words;
  /** From 0. */
  number: number;
  count: number;
  say: Words | null;
  /** Null: the page keeps its view. */
  show: SceneFocus | null;
  /** All versions of its figure, also those that are still to come. */
  figures: readonly Figure[];
  /** It has played to its end. */
  waits: boolean;
  state: SceneRecord['state'];
  problem: Words | null;
  /** Somebody has changed its cluster, so the pictures of the cluster show everything. */
  isChanged: boolean;
}

export interface Source {
  /** Null while it shows nothing. */
  readonly step: Step | null;
  next(): unknown;
  previous(): unknown;
  close(): unknown;
}

class Player {
  private sources = $state.raw<readonly Source[]>([]);
  /** The title of what is about to be played. */
  starting = $state<string | null>(null);
  /** What the step has selected. The details panel opens only for selections by the user. */
  chosen = $state.raw<Choice | null>(null);
  /** Counts how often the user has come back to the step, which then opens its view again. */
  returns = $state(0);
  /** What Page Down does after a scene's end. */
  afterEnd: (() => unknown) | null = null;
  /** A step is shown only once its view is there. The page's frame knows the views, and sets this. */
  loadView: (view: ViewName) => Promise<unknown> = () => Promise.resolve();
  /** The one that was added last, of those that show something. */
  readonly source = $derived(this.sources.findLast(({ step }) => step));
  readonly step = $derived(this.source?.step ?? null);
  readonly on = $derived(this.starting !== null || this.step !== null);
  /** What the step shows, while its view is open. */
  readonly focus = $derived.by(() => {
    const { show = null, isChanged = false } = this.step ?? {};
    return (show?.view || 'stage').split('/')[0] === route.view && !(isChanged && route.isCluster) ? show : null;
  });

  /** Page Down or Page Up. */
  async move(by: -1 | 1): Promise<unknown> {
    return by < 0 ? this.source?.previous() : this.afterEnd ? this.afterEnd() : this.source?.next();
  }

  /** Returns a function that removes it. */
  add(source: Source): () => void {
    this.sources = [...this.sources, source];
    return () => (this.sources = this.sources.filter((each) => each !== source));
  }
}

export const player = new Player();
