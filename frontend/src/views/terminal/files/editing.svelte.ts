/** A file that is open in a terminal's editor, and the saves that are sent to its program in the simulation. */
import type { EditorView } from '@codemirror/view';
import { t } from '../../../text/index.svelte';
import { partsOf } from '../parts';
import { draftOf, keepDraft } from './drafts';

export interface Opened {
  type: 'editor';
  keys: 'vi' | 'nano';
  name: string;
  text: string;
  /** Host and path. */
  place: string;
  /** The command that has made this temporary file, if one has. */
  caller: string;
  is_new: boolean;
  read_only: boolean;
  line: number;
  most_bytes: number;
}
export interface Saved { type: 'saved'; name: string; problem: string }

/** What the line below the text asks: whether to save before quitting, a file's name, or what to find. */
export interface Question { kind: 'save' | 'name' | 'search'; quits: boolean }

export class Editing {
  name = $state('');
  /** The buffer. vi does not show the line feed that ends a file. */
  text = $state('');
  notice = $state({ text: '', isError: false });
  question = $state<Question | null>(null);
  /** An unsaved text from an earlier session, until it is restored or discarded. */
  draft = $state<string | null>(null);
  /** The program has ended, so nothing can be saved. */
  isCutOff = $state(false);
  /** vi's mode. */
  mode = $state('normal');
  indents = false;
  /** It keeps the cursor and the history while another terminal or view is shown. */
  view: EditorView | null = null;
  private stored = $state('');
  private saves: { text: string; quits: boolean }[] = [];
  private readonly key: string;

  constructor(readonly file: Opened, private readonly send: (frame: object) => void, private readonly closed: () => void) {
    this.name = file.name;
    this.text = this.stored = file.keys === 'vi' ? file.text.replace(/\n$/, '') : file.text;
    this.key = file.caller || file.place;
    const draft = draftOf(this.key);
    this.draft = draft === this.text ? null : draft;
  }

  get isModified(): boolean {
    return this.text !== this.stored;
  }

  typed(text: string): void {
    this.text = text;
    this.say('');
    if (this.isModified || this.draft === null) keepDraft(this.key, this.isModified ? text : null);
  }

  settleDraft(restores: boolean): void {
    const text = restores ? this.draft : null;
    this.draft = null;
    if (text !== null) this.view?.dispatch({ changes: { from: 0, to: this.view.state.doc.length, insert: text } });
    this.typed(this.text);
    this.view?.focus();
  }

  say(text: string, isError = false): void {
    this.notice = { text, isError };
  }

  save({ name = this.name, quits = false, force = false } = {}): void {
    const { file, text } = this;
    const bytes = new TextEncoder().encode(this.content(text));
    if (this.isCutOff) return this.say(t('editor.notSaved'), true);
    if (!name) return this.say('E32: No file name', true);
    if (file.read_only && name === file.name && !force) {
      return this.say(file.keys === 'vi' ? "E45: 'readonly' option is set (add ! to override)" : `[ File '${name}' is unwritable ]`, true);
    }
    if (bytes.length > file.most_bytes) return this.say(t('editor.tooLarge', { size: file.most_bytes >> 10 }), true);
    for (const part of partsOf(this.content(text))) this.send(part);
    this.send({ type: 'save', name });
    this.saves.push({ text, quits });
    this.say(t('editor.saving'));
  }

  saved({ name, problem }: Saved): void {
    const save = this.saves.shift();
    if (!save) return;
    const isVi = this.file.keys === 'vi';
    if (problem) return this.say(isVi ? `"${name}" E212: Can't open file for writing: ${problem}` : `[ Error writing ${name}: ${problem} ]`, true);
    if (!this.name || !isVi) this.name = name;
    if (name === this.name) this.stored = save.text;
    this.typed(this.text);
    const content = this.content(save.text);
    const lines = content.split('\n').length - 1;
    this.say(isVi ? `"${name}" ${lines}L, ${new TextEncoder().encode(content).length}B written` : `[ Wrote ${lines} line${lines === 1 ? '' : 's'} ]`);
    if (save.quits && this.text === save.text) this.quit();
  }

  /** Quits, after asking about unsaved changes. */
  leave(): void {
    if (this.isModified && !this.isCutOff && this.saves.at(-1)?.text !== this.text) this.question = { kind: 'save', quits: true };
    else this.quitWhenSaved();
  }

  /** Quits after the saves that are under way. False if there are other changes. */
  quitWhenSaved(): boolean {
    const last = this.saves.at(-1);
    if (last?.text === this.text) last.quits = true;
    else if (this.isModified && !this.isCutOff) return false;
    else this.quit();
    return true;
  }

  /** Drops unsaved changes, unless they could not be saved. */
  quit(failed = false): void {
    if (!this.isCutOff) {
      keepDraft(this.key, this.draft);
      this.send({ type: 'quit', failed });
    }
    this.close();
  }

  /** The program or the session has ended. Changes stay on the screen. */
  cutOff(): void {
    this.isCutOff = true;
    this.question = null;
    this.saves = [];
    this.say('');
    if (!this.isModified) this.close();
  }

  close(): void {
    const { view } = this;
    this.view = null;
    // A key's handler may still be using it.
    setTimeout(() => view?.destroy());
    this.closed();
  }

  private content(text: string): string {
    if (text === '' || (this.file.keys === 'nano' && text.endsWith('\n'))) return text;
    return `${text}\n`;
  }
}
