/** Ends what would follow a student from a lesson or a scene into an exercise or an exam. */
import { attempt } from '../actions/actions';
import { teaching } from '../actions/teaching.svelte';
import { presentation } from '../settings/presentation.svelte';
import { store } from '../state/store.svelte';
import { faultPanel } from '../state/panel.svelte';
import { undoOffer } from '../state/undoOffer.svelte';
import { sixteenMessages } from '../views/sequence/sixteenMessagesState.svelte';

/** A lesson goes on if the exercise is its step, or if a class follows it. */
export function leaveLessonFor(exercise: string): void {
  faultPanel.open = false;
  undoOffer.clear();
  if (sixteenMessages.on) sixteenMessages.close();
  const { playing, own, leads } = teaching;
  if (!playing || !leads || playing.exercise === exercise) return;
  presentation.set(false);
  if (own || playing.alone) void attempt(teaching.request({ action: 'end' }));
}

/** Leaves what the page plays without the server, which has closed everything else. */
export function leaveForExam(): void {
  if (teaching.own) leaveLessonFor('');
  if (store.prepared) store.goTo('main');
}
