/** vi's keys, and the commands that save and quit. */
import type { EditorView } from '@codemirror/view';
import { CodeMirror, getCM, Vim, vim } from '@replit/codemirror-vim';
import { t } from '../../../text/index.svelte';
import { createBuffer, newLine } from './buffer';
import type { Editing } from './editing.svelte';

interface Asked { name: string; force: boolean }

const editings = new WeakMap<object, Editing>();

function define(name: string, short: string, act: (editing: Editing, asked: Asked) => unknown): void {
  Vim.defineEx(name, short, (cm, { argString, line }) => {
    const editing = editings.get(cm)!;
    const rest = (argString ?? '').trim();
    const target = rest.replace(/^!\s*/, '');
    if (line !== undefined || /^\s+!|>>/.test(argString ?? '')) editing.say(`:${short} with a range, a command or >> is not simulated`, true);
    else act(editing, { name: target || editing.name, force: rest.startsWith('!') });
  });
}

function quit(editing: Editing, { force }: Asked): void {
  if (force) editing.quit();
  else if (!editing.quitWhenSaved()) editing.say('E37: No write since last change (add ! to override)', true);
}

function saveAndQuit(editing: Editing, asked: Asked): void {
  editing.save({ ...asked, quits: true });
}

function exit(editing: Editing, asked: Asked): void {
  if (editing.isModified) saveAndQuit(editing, asked);
  else editing.quit();
}

define('write', 'w', (editing, asked) => editing.save(asked));
define('wall', 'wa', (editing, asked) => editing.save(asked));
define('wq', 'wq', saveAndQuit);
define('wqall', 'wqa', saveAndQuit);
define('xit', 'x', exit);
define('quit', 'q', quit);
define('qall', 'qa', quit);
define('cquit', 'cq', (editing) => editing.quit(true));
for (const [keys, act] of [['ZZ', exit], ['ZQ', quit]] as const) {
  Vim.defineAction(keys, (cm) => act(editings.get(cm)!, { name: editings.get(cm)!.name, force: keys === 'ZQ' }));
  Vim.mapCommand(keys, 'action', keys, {}, { context: 'normal' });
}

/** Options that people set out of habit, with the one value that the editor has. */
const FIXED = [['number', 'nu', true], ['expandtab', 'et', true], ['paste', 'paste', true], ['tabstop', 'ts', 2], ['shiftwidth', 'sw', 2], ['softtabstop', 'sts', 2]] as const;
for (const [name, short, fixed] of FIXED) {
  const check = (value?: unknown, cm?: object) => {
    if (cm && value !== undefined && String(value) !== String(fixed)) editings.get(cm)?.say(`changing '${name}' is not simulated`, true);
  };
  if (fixed === true) Vim.defineOption(name, undefined, 'boolean', [short], (value, cm) => (check(value, cm), fixed));
  else Vim.defineOption(name, undefined, 'number', [short], (value, cm) => (check(value, cm), fixed));
}
Vim.defineOption('autoindent', undefined, 'boolean', ['ai'], (value?: boolean, cm?: object) => {
  const editing = cm && editings.get(cm);
  if (editing && value !== undefined) editing.indents = value;
  return editing?.indents;
});
CodeMirror.commands.newlineAndIndent = (cm) => void newLine(editings.get(cm)!, cm.cm6);

export function open(editing: Editing): EditorView {
  const view = createBuffer(editing, vim());
  const cm = getCM(view)!;
  editings.set(cm, editing);
  cm.on('vim-mode-change', ({ mode }: { mode: string }) => (editing.mode = mode));
  cm.on('dialog', () => cm.state.dialog?.querySelector('input')?.setAttribute('aria-label', t('editor.command')));
  return view;
}

/** For keys that are buttons. */
export function press(view: EditorView, key: string): void {
  Vim.handleKey(getCM(view)!, key, 'user');
}
