/** The page's keyboard shortcuts, as a table, which `?` lists. Clickers send Page Up, Page Down and B. */
import { access, type Need } from '../state/access.svelte';
import { faultPanel } from '../state/panel.svelte';
import { player } from '../player/player.svelte';
import { stageKey } from '../pictures/stage/keys';
import { route } from '../state/route.svelte';
import { settings } from '../settings/settings.svelte';
import { store } from '../state/store.svelte';
import { teaching } from '../actions/teaching.svelte';
import type { TextKey } from '../text/index.svelte';
import { drawer } from '../state/drawer.svelte';
import { attempt, undo } from '../actions/actions';
import { dialogs } from '../state/dialogs.svelte';
import { ENTRIES, viewOf } from './entries';
import { toggleStage } from '../views/toggleStage';
import { stepBack } from './past';
import { presentation } from '../settings/presentation.svelte';
import { isInFileEditor, numberOf, pressed } from '../model/pressed';
import { timeZoom } from './timezoom.svelte';
import { goOn, playOrPause, skip, turnPage } from './transport';

export interface Shortcut {
  keys: readonly string[];
  word: TextKey;
  act: (event: KeyboardEvent) => unknown;
  /** Keys that a focused button needs itself. */
  notOnButton?: boolean;
  /** Keys that would move in time unseen where the clock is not shown. */
  needsClock?: boolean;
  need?: Need;
}

export const SHORTCUTS: readonly Shortcut[] = [
  { keys: [' '], word: 'key.play', act: playOrPause, notOnButton: true, needsClock: true },
  { keys: ['PageDown', 'PageUp'], word: 'key.step', act: (event) => turnPage(event.key === 'PageDown' ? 1 : -1, event.shiftKey), needsClock: true },
  { keys: ['ArrowRight'], word: 'key.next', act: (event) => goOn(event.shiftKey ? 'milestone' : 'message'), needsClock: true },
  { keys: ['ArrowLeft'], word: 'key.previous', act: (event) => stepBack(event.shiftKey ? 'milestone' : 'message'), needsClock: true },
  { keys: ['e'], word: 'key.event', act: (event) => (event.shiftKey ? stepBack('event') : goOn('event')), needsClock: true },
  { keys: ['n'], word: 'key.skip', act: skip, needsClock: true },
  { keys: ['r'], word: 'key.backward', act: () => store.playPast(-1), needsClock: true },
  { keys: ['[', ']'], word: 'key.timeZoom', act: (event) => timeZoom.by(pressed(event) === '[' ? 1 : -1) },
  { keys: ['End'], word: 'key.live', act: catchUp },
  { keys: ['b', '.'], word: 'key.blank', act: () => (presentation.blank = true) },
  { keys: ['v'], word: 'key.picture', act: () => route.nextPicture() },
  { keys: ['s'], word: 'key.beside', act: toggleStage },
  { keys: ['p', 'f'], word: 'key.present', act: () => presentation.set(!presentation.on) },
  { keys: ['t'], word: 'key.theme', act: () => settings.switchTheme() },
  { keys: ['l'], word: 'key.language', act: () => settings.switchLanguage() },
  { keys: ['x'], word: 'key.faults', need: 'faults', act: () => faultPanel.toggle() },
  { keys: ['c'], word: 'key.cut', need: 'faults', act: () => faultPanel.cut() },
  { keys: ['`'], word: 'key.terminal', need: 'act', act: () => (drawer.open = !drawer.open) },
  { keys: ['?'], word: 'key.help', act: () => (presentation.help = true) },
  { keys: ['Escape'], word: 'key.leave', act: leave },
];

/** A step that is being played shows its end. */
function catchUp(): unknown {
  const endsStep = store.prepared && teaching.leads && player.step?.state === 'playing' && !player.step.waits;
  return endsStep ? attempt(player.move(1)) : store.backToLive();
}

/** Text fields and selects receive all keys. */
const WRITING = 'textarea, dialog, [role=dialog] form, input:not([type=range], [type=checkbox], [type=radio])';
const CHOOSING = 'select, input';
const CHOOSING_KEYS = ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown', 'Home', 'End'];

/** Whether the focused element was focused by pointer rather than with Tab. */
let pointed = false;

export function pointer(): void {
  pointed = true;
}

/** Whether a focused control receives the key. Reached with Tab, it gets all its keys; after a click only the arrows, so that a
 * presenter's clicker still works. */
function keepsKey(target: Element, key: string): boolean {
  if (target.closest(WRITING) || document.querySelector('dialog[open]')) return true;
  return target.closest(CHOOSING) !== null && (!pointed || CHOOSING_KEYS.includes(key));
}

const TYPED: Record<string, string> = { Enter: '\r', Backspace: '\x7f' };

/** For the capture phase. Keys are kept for a terminal that is on its way, and a clicker works wherever the focus is. */
export function firstKeys(event: KeyboardEvent): void {
  if (event.key === 'End' && store.isBehind) store.backToLive(); // also in the terminal, which keeps the key
  const text = event.key.length === 1 && event.key !== '`' && !event.ctrlKey && !event.metaKey ? event.key : TYPED[event.key];
  const isOnItsWay = drawer.open && access.actsHere && !route.isExercises && !document.querySelector('.xterm');
  if (!text || !isOnItsWay || keepsKey(event.target as Element, event.key)) return clicker(event);
  drawer.typed += text;
  event.preventDefault();
  event.stopImmediatePropagation();
}

function clicker(event: KeyboardEvent): void {
  const by = ({ PageDown: 1, PageUp: -1 } as const)[event.key];
  const tells = !player.source && store.story !== null && store.tellsStories && (event.target as Element).closest('.xterm') !== null;
  if (by && tells && !event.shiftKey && !presentation.blank && !document.querySelector('dialog[open]')) {
    event.preventDefault();
    event.stopPropagation();
    return turnPage(by, false);
  }
  if (!by || !player.source || (teaching.playing && (teaching.leads || store.prepared)) || presentation.blank || event.ctrlKey || event.metaKey || event.altKey) return;
  if (isInFileEditor(event) || document.querySelector('dialog[open]')) return;
  event.preventDefault();
  event.stopPropagation();
  void attempt(player.move(by));
}

export function keyboard(event: KeyboardEvent): void {
  const target = event.target as HTMLElement;
  const key = pressed(event);
  if (event.key === 'Tab') pointed = false;
  if (presentation.blank) return presentation.unblank(event);
  // The terminal and the editor have their own Ctrl-K.
  if (key === 'k' && (event.ctrlKey || event.metaKey) && !event.defaultPrevented) {
    dialogs.finder = !document.querySelector('dialog[open]');
    return event.preventDefault();
  }
  if (keepsKey(target, event.key)) return;
  if (event.ctrlKey || event.metaKey || event.altKey) {
    if (key === 'z' && !event.altKey) undo();
    return;
  }
  if (stageKey(event, key)) return event.preventDefault();
  const entry = ENTRIES[(numberOf(event) ?? 0) - 1];
  if (entry && access.may(entry.need)) {
    route.go(viewOf(entry));
    return event.preventDefault();
  }
  const shortcut = SHORTCUTS.find(({ keys, need }) => keys.includes(key) && access.may(need));
  if (shortcut?.needsClock && route.isExercises) return;
  if (!shortcut || (shortcut.notOnButton && !pointed && target.closest('button, a') !== null)) return;
  shortcut.act(event);
  event.preventDefault();
}

function leave(): void {
  if (faultPanel.cutting) faultPanel.cut();
  else if (faultPanel.open) faultPanel.toggle();
  else if (route.choice) route.choose(null);
  else if (presentation.on) presentation.set(false);
  else if (!store.live) store.backToLive();
  else if (route.view !== 'exercise') route.go(route.cluster);
}
