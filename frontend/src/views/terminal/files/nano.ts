/** nano's keys. */
import { cursorLineEnd, cursorLineStart, deleteCharForward, historyKeymap, redo, undo } from '@codemirror/commands';
import { closeSearchPanel, findNext, openSearchPanel, replaceAll, SearchCursor, search as searchPanel } from '@codemirror/search';
import { EditorState, type Extension, Prec } from '@codemirror/state';
import { EditorView, keymap } from '@codemirror/view';
import { t } from '../../../text/index.svelte';
import { createBuffer } from './buffer';
import type { Editing } from './editing.svelte';
import { nanoKeyOf } from './nanoKeys';

export const HELP = [['^O', 'Write Out'], ['^X', 'Exit'], ['^K', 'Cut'], ['^U', 'Paste'], ['^F', 'Where Is'], ['^\\', 'Replace'], ['M-U', 'Undo']] as const;
const PHRASES = { Find: 'find', Replace: 'with', next: 'next', previous: 'previous', replace: 'one', 'replace all': 'all', 'match case': 'case', regexp: 'regexp', 'by word': 'word', close: 'close' } as const;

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
  const replace = (view: EditorView) => (openSearchPanel(view), editing.say(t('editor.replace.help')));
  const keys: Record<string, (view: EditorView) => unknown> = {
    'Ctrl-o': () => (editing.question = { kind: 'name', quits: false }),
    'Ctrl-x': () => editing.leave(),
    'Ctrl-k': cut,
    'Ctrl-u': (view) => view.dispatch(view.state.replaceSelection(cutText), { scrollIntoView: true, userEvent: 'input.paste' }),
    'Ctrl-w': search,
    'Ctrl-f': search,
    'Ctrl-\\': replace,
    'Alt-r': replace,
    'Ctrl-a': cursorLineStart,
    'Ctrl-e': cursorLineEnd,
    'Ctrl-d': deleteCharForward,
    'Alt-u': undo,
    'Alt-e': redo,
  };
  const bindings = Object.entries(keys).map(([key, act]) => ({ key, run: (view: EditorView) => (act(view), true) }));

  function refuse(event: KeyboardEvent, view: EditorView): boolean {
    const key = nanoKeyOf(event, /Mac|iP/.test(navigator.platform));
    // The browser pastes, and copies what is selected.
    if (!key || key === '^V' || (key === '^C' && !view.state.selection.main.empty)) return false;
    editing.say(t('editor.noKey', { key }), true);
    return true;
  }

  return createBuffer(editing, [keymap.of([...bindings, ...historyKeymap]), replacing(editing), Prec.lowest(EditorView.domEventHandlers({ keydown: refuse }))]);
}

/** CodeMirror's search panel. As in nano, Enter leads from the text to its replacement. */
function replacing(editing: Editing): Extension {
  const close = (view: EditorView) => closeSearchPanel(view) && (editing.say(''), true);

  function askReplacement(view: EditorView): boolean {
    const field = view.root.activeElement;
    if (!(field instanceof HTMLInputElement) || field.name !== 'search') return false;
    view.dom.querySelector<HTMLInputElement>('.cm-search input[name=replace]')?.focus();
    if (field.value && !findNext(view)) editing.say(`[ "${field.value}" not found ]`, true);
    return true;
  }

  const inPanel: Record<string, (view: EditorView) => boolean> = {
    Enter: askReplacement,
    'Ctrl-c': close,
    'Alt-a': (view) => (replaceAll(view) && close(view), true),
    'Ctrl-o': (view) => (close(view), (editing.question = { kind: 'name', quits: false }), true),
    'Ctrl-s': (view) => (close(view), editing.save(), true),
    'Ctrl-x': (view) => (close(view), editing.leave(), true),
  };
  return [
    searchPanel({ literal: true }),
    EditorState.phrases.of(Object.fromEntries(Object.entries(PHRASES).map(([phrase, key]) => [phrase, t(`editor.replace.${key}`)]))),
    EditorView.theme({ '.cm-search button[name=select]': { display: 'none' } }),
    keymap.of([{ key: 'Escape', run: close, scope: 'editor search-panel' }, ...Object.entries(inPanel).map(([key, run]) => ({ key, run, scope: 'search-panel' }))]),
  ];
}

/** Goes to the next place that has the text, in any case. */
export function find(editing: Editing, view: EditorView, text: string): void {
  const { doc, selection } = view.state;
  const from = (start: number) => new SearchCursor(doc, text, start, doc.length, (part) => part.toLowerCase()).next();
  const found = [Math.min(selection.main.head + 1, doc.length), 0].map(from).find(({ done }) => !done);
  if (found) view.dispatch({ selection: { anchor: found.value.from }, scrollIntoView: true });
  editing.say(found ? '' : `[ "${text}" not found ]`, !found);
}
