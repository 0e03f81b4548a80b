/** The lesson that the server teaches, as this page takes part in it. The rest of this folder is loaded when it is needed. */
import { access } from '../access/access.svelte';
import { attempt } from '../shell/actions';
import { presentation } from '../shell/presentation.svelte';
import { api } from '../state/api';
import { currentBranch } from '../state/currentBranch.svelte';
import { route } from '../state/route.svelte';
import { DESK } from '../state/server';
import { store } from '../state/store.svelte';
import { exercise } from '../views/exercises/exercise.svelte';
import type { LessonRequest } from '../wire';

class Teaching {
  /** This window is the presenter's own, with notes and clock. */
  readonly isDesk = typeof location !== 'undefined' && location.hash === DESK;
  /** What the presenter's pointer does on the picture. */
  tool = $state<'pointer' | 'pen' | null>(null);
  /** What the user does is recorded as steps of a lesson. */
  recording = $state(false);
  /** The steps are played fast, and their frames are collected for a handout. */
  collecting = $state(false);

  get leads(): boolean {
    return access.view.role === 'presenter';
  }

  /** Whether this page shows the lesson; a student may be in a branch of their own. */
  get isHere(): boolean {
    return store.lesson !== null && (this.leads || access.follows || currentBranch.id === store.lesson.branch);
  }

  /** A student who is elsewhere gets the questions too, and the offer of an exercise. */
  get hasStrip(): boolean {
    const offered = store.lesson?.exercise;
    if (this.isHere && (this.leads || route.view !== 'exercise')) return true;
    return store.lesson?.question?.phase === 'voting' || (!!offered && offered !== exercise.record?.exercise && !exercise.moving);
  }

  send(action: LessonRequest['action'], fields: Omit<LessonRequest, 'action'> = {}): Promise<unknown> {
    return attempt(api.lesson({ action, ...fields }));
  }

  openDesk(): void {
    presentation.expectWindow();
    open(`${location.pathname}${location.search}${DESK}`, 'orrery-presenter', 'popup,width=1100,height=720');
  }
}

export const teaching = new Teaching();
