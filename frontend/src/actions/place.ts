/** Where the user is, to notice whether they went elsewhere or began to type while something was being created. */
import { currentBranch } from '../state/currentBranch.svelte';
import { store } from '../state/store.svelte';

/** Elements that take text. */
const TEXT = 'textarea, [contenteditable=true], input:not([type=range], [type=checkbox], [type=radio], [type=file])';

export interface Place {
  branch: string;
  /** The past instant on the screen; null: the live view. */
  ns: number | null;
  /** The text field that has the focus. */
  field: Element | null;
  dialog: Element | null;
}

export function currentPlace(): Place {
  const { activeElement } = document;
  return {
    branch: currentBranch.id,
    ns: store.live ? null : store.ns,
    field: activeElement?.matches(TEXT) ? activeElement : null,
    dialog: document.querySelector('dialog[open]'),
  };
}

/** Whether the page may show something else now: the user is still in that place and has not begun to enter anything. */
export function isStillAt(place: Place): boolean {
  const now = currentPlace();
  if (now.branch !== place.branch || now.ns !== place.ns) return false;
  return (now.field === null || now.field === place.field) && (now.dialog === null || now.dialog === place.dialog);
}
