/** nano's keys. */
import { cursorLineEnd, cursorLineStart, deleteCharForward, historyKeymap, redo, undo } from '@codemirror/commands';
import { SearchCursor } from '@codemirror/search';
import type { EditorState } from '@codemirror/state';
import { type EditorView, keymap } from '@codemirror/view';
import { createBuffer } from './buffer';
import type { Editing } from './editing.svelte';

export const HELP = [['^O', 'Write Out'], ['^X', 'Exit'], ['^K', 'Cut'], ['^U', 'Paste'], ['^F', 'Where Is'], ['M-U', 'Undo']] as const;

export function open(editing: Editing): EditorView {
  let cutText = '';
  /** Lines that are cut one after another are pasted together. */
  let afterCut: EditorState | null = null;

  function cut(view: EditorView): void {
    const { doc, selection } = view.state;
    const line = doc.lineAt(selection.main.head);
    const { from, to } = selection.main.empty ? { from: line.from, to: Math.min(line.to + 1, doc.length) } : selection.main;
    if (from === to) return;
    cutText = (afterCut?.doc === doc && afterCut.selection.eq(selection) ? cutText : '') + doc.sliceString(from, to);
    view.dispatch({ changes: { from, to }, scrollIntoView: true, userEvent: 'delete.cut' });
    afterCut = view.state;
  }

  const search = () => (editing.question = { kind: 'search', quits: false });
  const keys: Record<string, (view: EditorView) => unknown> = {
    'Ctrl-o': () => (editing.question = { kind: 'name', quits: false }),
    'Ctrl-x': () => editing.leave(),
    'Ctrl-k': cut,
    'Ctrl-u': (view) => view.dispatch(view.state.replaceSelection(cutText), { scrollIntoView: true, userEvent: 'input.paste' }),
    'Ctrl-w': search,
    'Ctrl-f': search,
    'Ctrl-a': cursorLineStart,
    'Ctrl-e': cursorLineEnd,
    'Ctrl-d': deleteCharForward,
    'Alt-u': undo,
    'Alt-e': redo,
  };
  const bindings = Object.entries(keys).map(([key, act]) => ({ key, run: (view: EditorView) => (act(view), true) }));
  return createBuffer(editing, keymap.of([...bindings, ...historyKeymap]));
}

/** Goes to the next place that has the text, in any case. */
export function find(editing: Editing, view: EditorView, text: string): void {
  const { doc, selection } = view.state;
  const from = (start: number) => new SearchCursor(doc, text, start, doc.length, (part) => part.toLowerCase()).next();
  const found = [Math.min(selection.main.head + 1, doc.length), 0].map(from).find(({ done }) => !done);
  if (found) view.dispatch({ selection: { anchor: found.value.from }, scrollIntoView: true });
  editing.say(found ? '' : `[ "${text}" not found ]`, !found);
}
