/** What a terminal shows: output, notes, the prompt with the line that is being typed, and the screen of `watch`. */
import type { Terminal } from '@xterm/xterm';
import { placeAfter, width } from './cells';
import type { Editor } from './editor';
import { withFoldedRows } from './tables';
import { LEAVE_SCREEN, screenOf } from './wholeScreen';

const MAX_OFFERS = 80;

export class Screen {
  prompt = '';
  /** The cursor's row, counted from the prompt's. */
  private drawnRow = 0;
  private atLineStart = true;
  private isFilled = false;

  constructor(
    private readonly term: Terminal,
    private readonly editor: Editor,
  ) {}

  write(text: string): void {
    this.term.write(text);
    const visible = text.replace(/\x1b\[[0-9;]*[A-Za-z]/g, ''); // eslint-disable-line no-control-regex
    if (visible !== '') this.atLineStart = /[\r\n]$/.test(visible);
  }

  output(text: string): void {
    this.write(withFoldedRows(text, this.term.cols, this.atLineStart));
  }

  /** A faint line. `followsPrompt`: it may come while a line is being typed. */
  note(text: string, followsPrompt = false): void {
    this.write(`${followsPrompt || !this.atLineStart ? '\r\n' : ''}\x1b[2m${text}\x1b[0m\r\n`);
  }

  /** Shows the text from before a reload. */
  restore(text: string, note: string): void {
    this.write(text);
    this.note(note);
  }

  ask(prompt: string, continuesLine: boolean): void {
    if (!this.atLineStart && !continuesLine) this.write('\r\n');
    [this.prompt, this.drawnRow] = [prompt, 0];
    this.redraw();
  }

  clear(): void {
    this.term.clear();
    this.term.write('\x1b[H\x1b[2J');
    this.drawnRow = 0;
    this.redraw();
  }

  /** Shows a text in the place of the others, until `stopFilling`. */
  fill(text: string): void {
    this.write(screenOf(text, this.term.rows, this.term.cols, !this.isFilled));
    this.isFilled = true;
  }

  stopFilling(): void {
    if (this.isFilled) this.write(LEAVE_SCREEN);
    [this.atLineStart, this.isFilled] = [this.atLineStart || this.isFilled, false];
  }

  /** Completions, below the line. */
  list(items: readonly string[]): void {
    this.editor.execute('end');
    this.redraw();
    this.write(`\r\n${this.columns(items.slice(0, MAX_OFFERS))}${items.length > MAX_OFFERS ? '…\r\n' : ''}`);
    this.drawnRow = 0;
  }

  private columns(items: readonly string[]): string {
    const names = items.map((item) =>
      item
        .replace(/(.)\/$/, '$1/')
        .split('/')
        .slice(item.endsWith('/') ? -2 : -1)
        .join('/'),
    );
    const wide = Math.max(...names.map(width)) + 2;
    const each = Math.max(1, Math.floor(this.term.cols / wide));
    let text = '';
    names.forEach((name, i) => {
      const last = i % each === each - 1 || i === names.length - 1;
      text += last ? `${name}\r\n` : name + ' '.repeat(wide - width(name));
    });
    return text;
  }

  /** Redraws prompt and line, from the row where the prompt begins. */
  redraw(): void {
    const { editor, term } = this;
    const found = editor.search;
    const prompt = found ? `(reverse-i-search)\`${found.query}': ` : this.prompt;
    const up = this.drawnRow > 0 ? `\x1b[${this.drawnRow}A` : '';
    const text = editor.text;
    const end = placeAfter(prompt + text, term.cols);
    const cursor = placeAfter(prompt + editor.beforeCursor, term.cols);
    const edge = end.column === 0 && end.row > 0 ? '\r\n' : '';
    const back = end.row > cursor.row ? `\x1b[${end.row - cursor.row}A` : '';
    const across = cursor.column > 0 ? `\x1b[${cursor.column}C` : '';
    term.write(`${up}\r\x1b[J${found ? prompt : coloured(prompt)}${text}${edge}${back}\r${across}`);
    this.drawnRow = cursor.row;
    this.atLineStart = true;
  }
}

function coloured(prompt: string): string {
  const match = /^(\w+@[^:]+):(.*)(# )$/.exec(prompt);
  return match ? `\x1b[1;32m${match[1]}\x1b[0m:\x1b[1;34m${match[2]}\x1b[0m${match[3]}` : prompt;
}
