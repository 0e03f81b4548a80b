/** CodeMirror as the terminal's editor. It adds nothing to what is typed or pasted. */
import { history, indentLess, indentMore, insertNewline, insertNewlineKeepIndent, standardKeymap } from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { indentUnit } from '@codemirror/language';
import { EditorState, type Extension } from '@codemirror/state';
import { drawSelection, EditorView, highlightActiveLine, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';
import { t } from '../../../text/index.svelte';
import { codeTheme } from '../../objects/codetheme';
import type { Editing } from './editing.svelte';

const INDENT = '  ';

export function insertSpaces(view: EditorView): boolean {
  if (!view.state.selection.main.empty) return indentMore(view);
  view.dispatch(view.state.replaceSelection(INDENT), { scrollIntoView: true, userEvent: 'input.type' });
  return true;
}

export function newLine(editing: Editing, view: EditorView): boolean {
  return (editing.indents ? insertNewlineKeepIndent : insertNewline)(view);
}

/** `keys`: those of vi or nano. */
export function createBuffer(editing: Editing, keys: Extension): EditorView {
  const { file } = editing;
  const types = () => file.keys === 'nano' || editing.mode === 'insert';
  const view = new EditorView({
    doc: editing.text,
    extensions: [
      keys,
      keymap.of([
        { key: 'Tab', run: (view) => !types() || insertSpaces(view), shift: (view) => !types() || indentLess(view) },
        { key: 'Enter', run: (view) => newLine(editing, view), shift: (view) => newLine(editing, view) },
        { key: 'Mod-s', run: () => (editing.save(), true) },
        ...standardKeymap,
      ]),
      history(),
      lineNumbers(),
      drawSelection(),
      highlightActiveLine(),
      highlightSpecialChars(),
      /\.(ya?ml|json|conf)$|config$/.test(file.name) ? yaml() : [],
      file.text.includes('\r') ? EditorState.lineSeparator.of('\n') : [],
      EditorState.allowMultipleSelections.of(true),
      indentUnit.of(INDENT),
      codeTheme,
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ tabindex: '0', 'aria-label': t('editor.label', { name: file.name }), 'data-testid': 'file-text' }),
      EditorView.updateListener.of((update) => update.docChanged && editing.typed(update.state.doc.toString())),
    ],
  });
  const { doc } = view.state;
  view.dispatch({ selection: { anchor: doc.line(Math.max(1, Math.min(file.line, doc.lines))).from } });
  return view;
}
