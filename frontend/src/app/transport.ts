/** The playback buttons: in the present they control the server's clock, in the past the recording. */
import { backend } from '../backends/current';
import { store } from '../state/store.svelte';
import { access } from '../state/access.svelte';
import { teaching } from '../actions/teaching.svelte';
import { control } from '../actions/actions';
import { type Step, stepForward } from './past';

export function playOrPause(): void {
  store.isPausedHere = true;
  if (store.live && backend.hasEnd) {
    store.scrubTo(0);
    store.playPast(1);
  } else if (store.live && !access.actsHere && backend.isLive && !(store.prepared && teaching.own)) store.scrubTo(store.ns); // pauses only this page
  else if (store.live) control({ action: store.pace.paused ? 'play' : 'pause' });
  else if (store.direction === 1) store.stopPlayback();
  else store.playPast(1);
}

export function goOn(step: Step): void {
  if (store.isBehind && step !== 'milestone' && store.playback.delay.step(store.recording.live.moments)) return;
  store.isPausedHere = false;
  if (store.isBehind) store.backToLive();
  else if (!store.live) void stepForward(step);
  else if (backend.isLive) control({ action: 'step', step });
}

export function skip(): void {
  store.isPausedHere = false;
  if (store.isBehind) store.backToLive();
  else if (!store.live) void stepForward('milestone');
  else if (backend.isLive) control({ action: 'skip' });
}
