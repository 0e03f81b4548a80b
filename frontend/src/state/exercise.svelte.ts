/** The exercise in the branch on the screen. This file and `AidOffer` are in the first bundle; the rest of the folder is loaded when it is needed. */
import type { ViewName } from './route.svelte';
import { store } from './store.svelte';
import type { ChapterStepRecord, ExerciseRecord } from '../wire';

export type Permission = ExerciseRecord['allowed'][number];
export const HAND_IN_MARK = '#/hand-in/';

const NEEDS: Partial<Record<ViewName, readonly Permission[]>> = { exercises: [], exercise: [], course: [], terminal: [], explain: ['why'], check: ['why'], access: ['pictures', 'why'], scenes: ['faults'], atlas: ['faults'] };

/** What an exercise must allow before a view is shown. */
export const needsOf = (view: ViewName): readonly Permission[] => NEEDS[view] ?? ['pictures'];

class Exercise {
  /** The page is on its way to another branch of an exercise. */
  moving = $state(false);
  /** The text of a hand-in that the user has brought, until they have decided whether to continue from it. */
  offered = $state('');
  /** The attempt as it is now, also while the past is on the screen. */
  readonly record: ExerciseRecord | undefined = $derived.by(() => {
    if (store.live && !store.isBehind) return store.table('exercise').get('exercise');
    void store.endNs;
    return (store.recording.live.at('exercise', Infinity) as ExerciseRecord | null) ?? undefined;
  });

  /** A step of a chapter that the student has reached, as it is now. */
  step(number: number): ChapterStepRecord | undefined {
    const id = `chapter-step/${number}`;
    if (store.live && !store.isBehind) return store.table('chapter-step').get(id);
    void store.endNs;
    return (store.recording.live.at(id, Infinity) as ChapterStepRecord | null) ?? undefined;
  }

  allows(permission: Permission): boolean {
    return this.record?.allowed.includes(permission) ?? true;
  }

  /** Takes a hand-in out of the address, now and when that changes. Must listen before the route does. Returns a function that stops. */
  watchAddress(): () => void {
    const read = () => {
      if (!location.hash.startsWith(HAND_IN_MARK)) return;
      this.offered = location.hash.slice(HAND_IN_MARK.length);
      history.replaceState(null, '', '#/exercises');
    };
    read();
    addEventListener('hashchange', read);
    return () => removeEventListener('hashchange', read);
  }
}

export const exercise = new Exercise();
