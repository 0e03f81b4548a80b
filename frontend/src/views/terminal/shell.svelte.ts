/** One terminal of the page: xterm, the line that is being typed, and the websocket to its session in the simulation. */
import { FitAddon } from '@xterm/addon-fit';
import { Terminal } from '@xterm/xterm';
import { tick } from 'svelte';
import { inThePresent } from '../../actions/branches';
import { holding } from '../../actions/holding.svelte';
import { currentBranch, PREPARED } from '../../state/currentBranch.svelte';
import { exercise } from '../../state/exercise.svelte';
import { keepValue, keptValue } from '../../model/kept';
import type { PageSocket } from '../../model/socket';
import { noteTyped } from '../../model/typedTexts';
import { backend } from '../../backends/current';
import { settings } from '../../settings/settings.svelte';
import { store } from '../../state/store.svelte';
import { t } from '../../text/index.svelte';
import { CloseNotice } from './closeNotice';
import type { Wanted } from './downloads/fetching';
import { earlierOutput, forgetOutput, keepOutput } from './earlierOutput';
import { completionOf, Editor, MAX_HISTORY } from './editor';
import { Editing, type Opened, type Saved } from './files/editing.svelte';
import { type KeyAction, keysOf } from './keys';
import { Paging } from './paging.svelte';
import { partsOf } from './parts';
import { pointer, stopPointing } from './pointing';
import { Screen } from './screen';
import { terminalTheme } from './theme';

export type Kind = 'connecting' | 'ready' | 'more' | 'reading' | 'busy' | 'lost';

interface Output { type: 'output'; text: string }
/** A container's prompt rarely names its Pod, so the tab takes the name from the command. */
const IN_A_POD = / exec -(?:it|ti) (?:pod\/)?(\w\S*)/;

interface Prompt { type: 'prompt'; kind: 'ready' | 'more' | 'reading' | 'busy'; text: string }
interface Completions { type: 'completions'; id: number; begin: number; items: string[] }
interface WholeText { type: 'screen'; use: 'page' | 'redraw'; text: string }
type Frame = Output | WholeText | { type: 'carried'; text: string } | { type: 'expanded'; text: string } | Prompt | Completions | Opened | Saved | { type: 'editor-closed' } | Wanted | { type: 'download-closed' } | { type: 'moved' };

const KEY = 'orrery-terminal';
const AGAIN_MS = 1500;
/** The websocket's close code when this person may not use a terminal here. */
const REFUSED = 1008;
const MAX_TYPED = 64 << 10;
const CARRY_MS = 3000;

/** The lines of all of this tab's terminals. The storage has only one terminal's, and none of an exam. */
let entered: string[] = [];

export class Shell {
  kind = $state<Kind>('connecting');
  host = $state('');
  machine = $state('');
  firstMachine = $state('');
  isAtHome = $state(true);
  command = $state('');
  hasTypedAhead = $state(false);
  /** The file that vi or nano shows in the place of the terminal's text. */
  editing = $state.raw<Editing | null>(null);
  /** The text that less shows there. */
  paging = $state.raw<Paging | null>(null);
  /** The file on the internet that a command waits for. */
  wanted = $state.raw<Wanted | null>(null);
  /** The terminal's element. `show` moves it into the view that displays the terminal. */
  readonly element = document.createElement('div');
  private readonly term: Terminal;
  private readonly screen: Screen;
  private readonly fitter = new FitAddon();
  private readonly editor = new Editor(kept());
  private socket: PageSocket | null = null;
  private closed = false;
  private opened = false;
  /** xterm postpones a resize while it takes itself to be hidden, and output in between would stop it from scrolling. */
  private isVisible = true;
  private visibility: IntersectionObserver | undefined;
  private typed = '';
  private waiting: string[] = [];
  private completions = 0;
  private keySeen = false;
  private hasFedHangul = false;
  private branch = '';
  /** The session has not had a prompt yet. */
  private isNew = true;
  private isUndone = false;
  /** A line that was entered in the past waits for its branch. */
  private isBranching = false;
  /** The session's state, for the session in the next branch. */
  private carried = '';
  private onCarried: (() => void) | undefined;
  private readonly notice = new CloseNotice((text) => this.screen.note(text, true));

  constructor(readonly number: number, private readonly isOnlyOne = false) {
    this.element.className = 'xterm-host';
    this.term = new Terminal({
      fontFamily: getComputedStyle(document.documentElement).getPropertyValue('--mono'),
      fontSize: Math.round(settings.rem),
      lineHeight: 1.2,
      theme: terminalTheme(),
      minimumContrastRatio: 4.5,
      scrollback: 5000,
      convertEol: true,
      screenReaderMode: true,
      cursorBlink: false,
      macOptionIsMeta: true,
    });
    this.screen = new Screen(this.term, this.editor);
    this.term.loadAddon(this.fitter);
    this.term.registerLinkProvider(pointer(this.term, (name) => /[ /=]$/.test(this.editor.beforeCursor) && this.insert(name, false)));
    this.term.onData((data) => this.feed(data));
    this.term.attachCustomKeyEventHandler((event) => this.takesKey(event));
  }

  /** Moves the terminal to an element of the page; it keeps its text. */
  async show(place: HTMLElement, focus: boolean): Promise<void> {
    await document.fonts.load(`${settings.rem}px "JetBrains Mono Variable"`).catch(() => undefined);
    if (this.closed) return; // while the font was loading: xterm cannot open a terminal that is disposed
    place.querySelector('.xterm-host')?.remove();
    place.append(this.element);
    if (!this.opened) {
      this.opened = true;
      this.term.open(this.element);
      this.term.textarea?.addEventListener('input', (event) => this.takesInput(event as InputEvent));
      this.visibility = new IntersectionObserver((changes) => {
        this.isVisible = changes.at(-1)!.isIntersecting; // after xterm's own observer, which is older
        this.fit();
      });
      this.visibility.observe(this.term.element!.querySelector('.xterm-screen')!);
      this.fit();
      if (this.isOnlyOne && earlierOutput()) this.screen.restore(earlierOutput(), t('terminal.reloaded'));
      this.connect();
    }
    this.fit();
    if (focus) this.focus();
  }

  fit(): void {
    if (!this.isVisible || !this.element.isConnected || this.element.clientWidth === 0) return;
    const drawn = this.kind === 'ready' || this.kind === 'more';
    this.fitter.fit();
    if (drawn && this.opened) this.screen.redraw();
  }

  /** Called after theme, language or size have changed. */
  restyle(): void {
    this.term.options.theme = terminalTheme();
    this.term.options.fontSize = Math.round(settings.rem);
    if (this.opened) this.fit();
  }

  focus(): void {
    (this.editing?.view ?? (this.paging && this.element.parentElement?.querySelector('pre')) ?? this.term).focus();
  }

  /** Puts a text where the cursor is; a command takes the place of the line. Of several lines, all but the last are entered. */
  insert(text: string, isCommand: boolean): void {
    const view = this.editing?.view;
    this.paging?.quit();
    if (view && !isCommand) view.dispatch(view.state.replaceSelection(text));
    else if (view) this.editing?.say(t('editor.quitFirst'), true);
    else if (text.includes('\n')) {
      this.editor.reset();
      this.feed(text.replaceAll('\n', '\r'));
    } else {
      if (isCommand) this.editor.offer(text);
      else this.editor.insert(text);
      if (this.kind === 'ready' || this.kind === 'more' || this.kind === 'reading') this.screen.redraw();
      else this.hasTypedAhead = true;
    }
    if (this.opened && !settings.phone) this.focus();
  }

  /** Asks for the session's host, directory, variables, aliases and history, which the next branch's session then gets. */
  carry(isUndo: boolean): Promise<void> {
    this.isUndone = isUndo;
    if (this.socket?.readyState !== WebSocket.OPEN || (this.isNew && this.carried)) return Promise.resolve();
    this.send({ type: 'carry' });
    return new Promise((resolve) => setTimeout((this.onCarried = resolve), CARRY_MS));
  }

  /** Runs lines as if they were typed, after interrupting the running command. */
  run(lines: readonly string[]): void {
    if (this.kind === 'busy' || this.kind === 'reading' || this.kind === 'more') this.interrupt();
    this.editor.reset();
    this.typed = '';
    this.focus();
    this.queue(lines);
  }

  private moved = false;

  /** Reconnects if the page has switched to another branch. */
  follow(): void {
    if (!this.opened || this.isBranching || this.branch === currentBranch.id || currentBranch.id === PREPARED) return;
    this.forget();
    this.notice.clear();
    if (!this.carried) this.announceMove();
    else if (this.isUndone) this.screen.note(t('terminal.undone'), true);
    this.reconnect();
  }

  /** Replaces the session with a new one, and keeps the text. */
  startAfresh(): void {
    this.forget();
    this.screen.write('\r\n');
    this.reconnect();
  }

  keepOutput(): void {
    if (this.command) keepOutput(this.term.buffer.normal);
  }

  private reconnect(): void {
    this.socket?.close();
    this.kind = 'connecting';
    this.connect();
  }

  dispose(): void {
    this.closed = true;
    stopPointing();
    this.notice.clear();
    this.editing?.close();
    this.socket?.close();
    this.visibility?.disconnect();
    this.term.dispose();
    this.element.remove();
  }

  // -- the websocket

  private connect(): void {
    [this.branch, this.isNew] = [currentBranch.id, true];
    if (this.branch === PREPARED) return;
    const query = new URLSearchParams({ lang: settings.language, branch: currentBranch.id, downloads: '', screens: '' });
    const socket = backend.socket(`/ws/terminal?${query.toString()}`, query.get('branch') ?? '');
    this.socket = socket;
    socket.onmessage = (event: MessageEvent<string>) => this.socket === socket && this.take(JSON.parse(event.data) as Frame);
    socket.onclose = (event) => {
      if (this.closed || this.socket !== socket) return;
      this.kind = 'lost';
      this.wanted = null;
      this.editing?.cutOff();
      if (this.branch !== currentBranch.id) return void (this.branch = ''); // `follow` connects when the terminal is shown again
      if (event.reason) this.notice.sayReason(event.reason);
      else this.notice.say(t('terminal.lost'));
      if (event.code === REFUSED) this.waiting = [];
      else setTimeout(() => !this.closed && this.socket === socket && this.connect(), AGAIN_MS);
    };
  }

  private send(frame: object): void {
    if ('type' in frame && frame.type === 'line') [this.moved, this.carried] = [false, ''];
    if (this.socket?.readyState === WebSocket.OPEN) this.socket.send(JSON.stringify(frame));
  }

  private take(frame: Frame): void {
    if (frame.type === 'output') this.screen.output(frame.text);
    else if (frame.type === 'prompt') this.ask(frame);
    else if (frame.type === 'screen') this.fill(frame);
    else if (frame.type === 'expanded') this.editor.history.splice(-1, 1, frame.text);
    else if (frame.type === 'carried') this.takeAlong(frame.text);
    else if (frame.type === 'completions') this.offer(frame);
    else if (frame.type === 'editor') this.edit(frame);
    else if (frame.type === 'saved') this.editing?.saved(frame);
    else if (frame.type === 'editor-closed') this.editing?.cutOff();
    else if (frame.type === 'download') this.wanted = frame;
    else if (frame.type === 'download-closed') this.wanted = null;
    else {
      this.forget();
      this.announceMove();
    }
  }

  private takeAlong(text: string): void {
    this.carried = text;
    this.onCarried?.();
  }

  private fill({ use, text }: WholeText): void {
    if (use === 'page') (this.paging ??= new Paging(() => this.quitPager())).add(text);
    else this.screen.fill(text);
  }

  /** A command that still writes to the pager ends with it. */
  private quitPager(): void {
    if (this.kind === 'busy') this.interrupt();
    this.paging = null;
    void tick().then(() => settings.phone || this.focus());
  }

  private edit(file: Opened): void {
    this.editing?.close();
    // Keys that were meant for the editor must not become a command.
    this.typed = this.typed.slice(0, this.typed.lastIndexOf('\r') + 1);
    this.editor.reset();
    this.editing = new Editing(file, (frame) => this.send(frame), () => {
      const hasFocus = this.element.parentElement?.contains(document.activeElement);
      this.editing = null;
      // After the key that has ended it: vi's command line gives the focus back to its text.
      if (hasFocus) void tick().then(() => this.focus());
    });
  }

  /** Lets the command go on that waits for a file. `status`: 200, that of a server's error, or 0. */
  answer(wanted: Wanted, status: number, text: string, note: string): void {
    if (this.wanted !== wanted) return;
    this.stopAsking();
    this.screen.note(note);
    for (const frame of [...partsOf(text), { type: 'download', id: wanted.id, status }]) this.send(frame);
  }

  private stopAsking(): void {
    if (this.wanted) void tick().then(() => this.wanted ?? this.focus());
    this.wanted = null;
  }

  /** Says that a new session has begun: once until the next command. */
  private announceMove(): void {
    if (!this.moved) this.screen.note(t(exercise.moving || exercise.record?.steps ? 'terminal.rewound' : 'terminal.moved'), true);
    [this.moved, this.machine, this.firstMachine] = [true, '', ''];
  }

  private forget(): void {
    this.screen.stopFilling();
    this.paging = null;
    this.wanted = null;
    this.editing?.cutOff();
    this.editor.reset();
    this.waiting = [];
    this.typed = '';
  }

  private ask({ kind, text }: Prompt): void {
    if (this.isNew && this.carried) {
      for (const frame of [...partsOf(this.carried), { type: 'continue' }]) this.send(frame);
      this.carried = '';
      return; // another prompt follows
    }
    [this.kind, this.isNew] = [kind, false];
    this.notice.clear();
    if (kind === 'busy') return;
    this.screen.stopFilling();
    const host = /^\w+@([^:]+):/.exec(text)?.[1];
    if (host) this.host = host;
    if (host && kind === 'ready') [this.machine, this.firstMachine, this.isAtHome] = [host, this.firstMachine || host, text.endsWith(':~# ')];
    this.hasTypedAhead = false;
    this.screen.ask(text, kind === 'reading');
    this.next();
  }

  /** Runs the waiting lines and keys when a prompt appears. */
  private next(): void {
    const line = this.waiting.shift();
    if (line !== undefined) {
      this.editor.set(line);
      this.screen.redraw();
      this.submit();
      return;
    }
    const { typed } = this;
    this.typed = '';
    if (typed) this.feed(typed);
  }

  // -- the keyboard

  private takesKey(event: KeyboardEvent): boolean {
    // The browser handles copy and paste. Shift+Escape leaves the terminal, for keyboard users.
    if (event.type !== 'keypress') this.keySeen = event.type === 'keydown';
    if (event.type !== 'keydown') return true;
    if (event.ctrlKey && event.key === 'c' && this.term.hasSelection()) return false;
    if ((event.ctrlKey || event.metaKey) && event.key === 'v') return false;
    // With nothing to cut, Ctrl-K opens the page's search.
    if (event.ctrlKey && event.key === 'k' && this.editor.beforeCursor === this.editor.text) return false;
    if (event.key === 'Escape' && !this.editor.search && event.shiftKey) {
      this.element.closest('.pane')?.querySelector<HTMLElement>('[role=tab][aria-selected=true]')?.focus();
      return false;
    }
    return true;
  }

  /** Text without key presses (an emoji picker, a tablet's keyboard), which xterm ignores in screen reader mode. */
  private takesInput(event: InputEvent): void {
    const text = event.isComposing ? '' : (event.data ?? '');
    const isInserted = event.inputType === 'insertText' && !this.keySeen;
    // Safari builds a Hangul syllable without composition events, by replacing the last character: ㅎ, 하, 한.
    const isRefined = event.inputType === 'insertReplacementText' && HANGUL.test(text);
    if (isRefined && this.hasFedHangul) this.feed('\x7f');
    if (text && (isInserted || isRefined)) this.feed(text);
    this.hasFedHangul = (isInserted || isRefined) && HANGUL.test(text);
  }

  /** Takes what was typed. */
  feed(data: string): void {
    const keys = this.editing ? [] : keysOf(data);
    for (const [i, key] of keys.entries()) {
      if (key.kind === 'do' && key.what === 'interrupt') {
        this.typed = '';
        this.interrupt();
        continue;
      }
      if (this.kind !== 'ready' && this.kind !== 'more' && this.kind !== 'reading') {
        // A command is running: typed keys wait for the next prompt.
        const rest = keys.slice(i).map((one) => (one.kind === 'text' ? one.text : BACK[one.what] ?? '')).join('');
        if (this.typed.length + rest.length <= MAX_TYPED) this.typed += rest;
        this.hasTypedAhead = true;
        return;
      }
      if (key.kind === 'text') {
        this.editor.insert(key.text);
        this.screen.redraw();
      } else this.perform(key.what);
    }
  }

  private perform(what: KeyAction): void {
    const { editor } = this;
    if (what === 'enter') {
      editor.search = null;
      return this.submit();
    }
    if (what === 'tab') return this.askForCompletions();
    if (what === 'clear') return this.screen.clear();
    if (what === 'end-of-input') {
      if (editor.text !== '') editor.execute('delete');
      else {
        this.screen.write('\r\n');
        this.kind = 'busy';
        return this.send({ type: 'end' });
      }
    } else editor.execute(what);
    this.screen.redraw();
  }

  private submit(): void {
    const begins = this.kind === 'ready';
    this.editor.execute('end');
    this.screen.redraw();
    const text = this.editor.take();
    if (!store.inExam) keepValue(KEY, this.editor.history);
    entered = [...entered, text].slice(-MAX_HISTORY);
    noteTyped(KEY, entered);
    this.screen.write('\r\n');
    this.kind = 'busy';
    if (begins) [this.host, this.command] = [IN_A_POD.exec(text)?.[1] ?? this.host, text || this.command];
    if (this.command) forgetOutput();
    if (begins && holding.isAtPresent && text.trim() !== '') holding.resume();
    if (begins && !store.live && text.trim() !== '') void this.branchFor([text, ...this.waiting]);
    else this.send({ type: 'line', text, columns: this.term.cols, language: settings.language });
  }

  /** Commands that are entered in the past create a branch and run there, followed by what is typed meanwhile. */
  private async branchFor(lines: string[]): Promise<void> {
    [this.waiting, this.isBranching] = [lines, true];
    this.screen.note(t('terminal.branching'));
    try {
      const made = await inThePresent(async (run) => run.branch).finally(() => (this.isBranching = false));
      if (made !== currentBranch.id) throw new Error(t('terminal.elsewhere'));
      const { waiting, typed } = this;
      this.follow();
      this.typed = typed;
      this.queue(waiting);
    } catch (error) {
      this.waiting = [];
      this.screen.write(`${error instanceof Error && error.message ? error.message : t('app.failed')}\r\n`);
      if (this.branch === currentBranch.id) this.ask({ type: 'prompt', kind: 'ready', text: this.screen.prompt });
      else this.follow();
    }
  }

  /** Runs lines at the next prompt. */
  private queue(lines: readonly string[]): void {
    this.waiting = [...lines];
    if (this.kind === 'ready') this.next();
  }

  private interrupt(): void {
    this.stopAsking();
    this.waiting = [];
    if (this.kind === 'ready' || this.kind === 'more') {
      this.editor.search = null;
      this.editor.execute('end');
      this.screen.redraw();
    }
    this.screen.stopFilling();
    this.screen.write('^C\r\n');
    this.editor.reset();
    this.kind = 'busy';
    this.send({ type: 'interrupt' });
  }

  // -- completion

  private askForCompletions(): void {
    if (this.kind !== 'ready' || this.editor.search) return;
    this.completions += 1;
    this.send({ type: 'complete', id: this.completions, text: this.editor.beforeCursor });
  }

  private offer({ id, begin, items }: Completions): void {
    if (id !== this.completions || this.kind !== 'ready') return;
    const typed = this.editor.beforeCursor.slice(begin);
    const { text, show } = completionOf(typed, items);
    if (show) this.screen.list(items);
    else this.editor.replaceFrom(begin, text);
    this.screen.redraw();
  }
}

const HANGUL = /^\p{Script=Hangul}+$/u;

/** The input for keys that were pressed while a command was running, to be handled at the next prompt. */
const BACK: Partial<Record<KeyAction, string>> = { enter: '\r', tab: '', backspace: '\x7f', 'end-of-input': '\x04' };

/** An exam does not get the commands of earlier practice, which may include a worked solution. */
function kept(): string[] {
  const found = store.inExam ? [] : keptValue(KEY);
  return Array.isArray(found) ? found.filter((line) => typeof line === 'string').slice(-MAX_HISTORY) : [];
}
