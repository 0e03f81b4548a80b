/** The playback buttons: in the present they control the server's clock, in the past the recording. */
import { backend } from '../backends/current';
import { store } from '../state/store.svelte';
import { access } from '../state/access.svelte';
import { teaching } from '../actions/teaching.svelte';
import { control } from '../actions/actions';
import { holding } from '../actions/holding.svelte';
import { type Step, stepBack, stepForward } from './past';

/** Whether the screen is paused. */
export const isHeld = (): boolean => (store.live ? store.pace.paused && !store.isBehind : store.direction !== 1);

export function playOrPause(): void {
  if (store.live && backend.hasEnd) {
    store.scrubTo(0);
    store.playPast(1);
  } else if (holding.isOn && !store.isBehind) holding.resume();
  else if (store.live && !access.actsHere && backend.isLive && !(store.prepared && teaching.own))
    store.scrubTo(store.ns); // pauses only this page
  else if (store.live && !isHeld() && !store.isAtRest && store.isCinematic) holding.pause();
  else if (store.live) control({ action: store.pace.paused ? 'play' : 'pause' });
  else if (store.direction === 1) store.stopPlayback();
  else store.playPast(1);
}

/** Page Down and Page Up move by the steps of a story; without one, and at the pace of every message, by messages. */
export function turnPage(by: 1 | -1, isToMilestone: boolean): void {
  const step = isToMilestone ? 'milestone' : 'message';
  if (store.story && store.tellsStories && !store.pace.every_message && !isToMilestone) {
    if (by > 0) holding.next();
    else holding.previous();
  } else if (by > 0) goOn(step);
  else void stepBack(step);
}

export function goOn(step: Step): void {
  if (store.isBehind) holding.pause();
  if (!store.live) void stepForward(step);
  else if (backend.isLive) control({ action: 'step', step });
}

export function skip(): void {
  if (store.isBehind) store.backToLive();
  else if (!store.live) void stepForward('milestone');
  else if (backend.isLive) control({ action: 'skip' });
}
