/** The lesson or scene that this page takes part in: its own, or else the class's. The rest of this folder is loaded when it is needed. */
import { access } from '../state/access.svelte';
import { DESK } from '../backends/current';
import { attempt } from './actions';
import { presentation } from '../settings/presentation.svelte';
import { api } from '../state/api';
import { route } from '../state/route.svelte';
import { store } from '../state/store.svelte';
import type { LessonRequest, PlayingLesson } from '../wire';
import type { Command } from '../player/ownPosition';

export const KEPT_LESSON = `orrery-lesson ${typeof location === 'undefined' ? '' : location.pathname}`;

/** A lesson that no server keeps. */
export interface LessonOfPage {
  readonly playing: PlayingLesson;
  readonly ownVote?: number | null;
  send(command: Command): Promise<unknown>;
  copy?(): Promise<string>;
}

class Teaching {
  /** This window is the presenter's own, with notes and clock. */
  readonly isDesk = typeof location !== 'undefined' && location.hash === DESK;
  own = $state.raw<LessonOfPage | null>(null);
  /** What the presenter's pointer does on the picture. */
  tool = $state<'pointer' | 'pen' | null>(null);
  /** What the user does is recorded as steps of a lesson. */
  recording = $state(false);
  /** The frames of the steps are collected for a handout. */
  collecting = $state(false);
  /** A scene goes on by itself when its caption has been read. */
  playsOn = $state(false);
  /** Somebody has waited a while for a step, or waits for the live cluster. */
  isWaiting = $state(false);

  get playing(): PlayingLesson | null {
    return this.own?.playing ?? store.lesson;
  }

  get leads(): boolean {
    return this.own !== null || access.view.role === 'presenter';
  }

  /** Resolves to the lesson after the request, or rejects with a sentence for the user. */
  async request(asked: LessonRequest): Promise<PlayingLesson | null> {
    const { own } = this;
    return own ? own.send(asked).then(() => own.playing) : (await api.lesson(asked)).playing;
  }

  send(action: LessonRequest['action'], fields: Omit<LessonRequest, 'action'> = {}): Promise<unknown> {
    return attempt(this.request({ action, ...fields }));
  }

  record(): void {
    this.recording = true;
    route.go(route.cluster);
  }

  openDesk(): void {
    presentation.expectWindow();
    open(`${location.pathname}${location.search}${DESK}`, 'orrery-presenter', 'popup,width=1100,height=720');
  }
}

export const teaching = new Teaching();
