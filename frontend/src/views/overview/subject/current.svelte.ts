/** Chooses what the map is about: an open menu's thing, a story under way, the selection, or a story's ending. */
import { untrack } from 'svelte';
import { menu, type Subject } from '../../../state/menu.svelte';
import { route } from '../../../state/route.svelte';
import { store } from '../../../state/store.svelte';
import { traces } from '../../../state/traces.svelte';
import { steady } from '../map.svelte';
import { type Focus, focusOfSelection, focusOfStep } from './focus';

const selected = (subject: Subject | null | undefined) =>
  subject && ['pod', 'object', 'host'].includes(subject.kind)
    ? focusOfSelection(`${subject.kind}:${subject.id}`, store)
    : null;

function told(): Focus | null {
  const { story } = store;
  if (!story || traces.areFaded || route.choice?.kind === 'flow') return null;
  return focusOfStep([...story.whole.steps.slice(0, story.index), story.step], store);
}

export function currentFocus(): () => Focus | null {
  const storyBeforeMenu = $derived(menu.open && untrack(() => store.story?.whole.id));
  // A menu stays open for scaling, and then gives way to the story that it has started.
  const menuLeads = $derived(storyBeforeMenu === store.story?.whole.id);
  return steady(
    () =>
      (menuLeads ? selected(menu.open?.subject) : null) ??
      (store.story?.isEnding === false ? told() : null) ??
      selected(menu.open?.subject ?? route.choice) ??
      told(),
  );
}
