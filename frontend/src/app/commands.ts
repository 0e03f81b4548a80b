/** What people can do from anywhere on the page. The menu of the top bar lists some commands; the search finds all. */
import type { Need } from '../state/access.svelte';
import { faultPanel } from '../state/panel.svelte';
import type { IconName } from '../parts/icons';
import { route } from '../state/route.svelte';
import { backend } from '../backends/current';
import { settings } from '../settings/settings.svelte';
import { store } from '../state/store.svelte';
import { teaching } from '../actions/teaching.svelte';
import { t, type TextKey } from '../text/index.svelte';
import { freshPod, samplePod, sixteenMessages } from '../views/sequence/sixteenMessagesState.svelte';
import { drawer } from '../state/drawer.svelte';
import { addShop, apply, attempt, heal, undo } from '../actions/actions';
import { activate } from '../actions/menus/click.svelte';
import { anchorOf, CLUSTER, menu } from '../state/menu.svelte';
import { dialogs } from '../state/dialogs.svelte';
import { presentation } from '../settings/presentation.svelte';
import { openManual } from '../actions/manual';
import { side } from './side.svelte';
import { toggleStage } from '../views/toggleStage';
import { playOrPause, skip } from './transport';

export interface Command {
  word: TextKey;
  icon: IconName;
  run: (event?: MouseEvent) => unknown;
  need?: Need | undefined;
  /** For a command that switches something on and off. */
  isOn?: () => boolean;
}

const savePicture = (format: 'svg' | 'png') => attempt(import('../pictures/picture').then((module) => module.savePicture(format)));

/** The Overview or the Sequence view plays its creation. */
export function startPod(): unknown {
  if (route.view !== 'sequence') route.go('overview');
  if (store.live && store.pace.paused) playOrPause();
  return apply(samplePod(freshPod(new Set([...store.table('pod').values()].map(({ name }) => name)))));
}

const commands = {
  'create-pod': { word: 'lesson.start', icon: 'sequence', need: 'faults', run: () => (route.view === 'stage' ? sixteenMessages.begin() : startPod()) },
  'run-deployment': { word: 'top.deploy', icon: 'rocket', need: 'faults', run: (event) => activate({ label: t('top.deploy'), command: { id: 'run-deployment', of: 'cluster' } }, anchorOf(event)) },
  'cluster-menu': { word: 'act.clusterMenu', icon: 'plus', need: 'faults', run: (event) => (menu.open = { at: anchorOf(event), subject: CLUSTER }) },
  'start-over': { word: 'act.startOver', icon: 'again', need: 'present', run: () => (dialogs.runs = true) },
  'add-shop': { word: 'shop.add', icon: 'applications', need: 'faults', run: addShop },
  'paste-yaml': { word: 'top.yaml', icon: 'yaml', need: 'act', run: () => (dialogs.yaml = true) },
  faults: { word: 'faults.title', icon: 'bolt', need: 'faults', run: () => faultPanel.toggle() },
  'heal-all': { word: 'top.fault.heal', icon: 'heal', need: 'repair', run: heal },
  undo: { word: 'command.undo', icon: 'restart', need: 'repair', run: undo },
  play: { word: 'command.play', icon: 'play', run: playOrPause },
  skip: { word: 'transport.skip', icon: 'skip', need: 'act', run: skip },
  live: { word: 'command.live', icon: 'clock', run: () => store.backToLive() },
  present: { word: 'top.present', icon: 'projector', run: () => presentation.set(true) },
  'save-svg': { word: 'teach.svg', icon: 'save', need: 'pictures', run: () => savePicture('svg') },
  'save-png': { word: 'teach.png', icon: 'save', need: 'pictures', run: () => savePicture('png') },
  'export-clip': { word: 'saved.clip', icon: 'save', need: 'pictures', run: () => (dialogs.clip = true) },
  record: { word: 'teach.record', icon: 'plus', need: 'present', run: () => teaching.record() },
  share: { word: !backend.isLive ? 'saved.about' : 'share.title', icon: 'share', get need() { return store.inExam ? 'pictures' : undefined; }, run: () => (dialogs.share = true) },
  'terminal-toggle': { word: 'terminal.toggle', icon: 'drawer', need: 'act', run: () => (drawer.open = !drawer.open), isOn: () => drawer.open },
  'panel-toggle': { word: 'top.panel', icon: 'panel', need: 'pictures', run: () => side.toggle(), isOn: () => side.panel },
  beside: { word: 'top.beside', icon: 'compare', need: 'pictures', run: toggleStage, isOn: () => side.two },
  theme: { word: 'command.theme', icon: 'moon', run: () => settings.switchTheme() },
  language: { word: 'top.language', icon: 'globe', run: () => settings.switchLanguage() },
  manual: { word: 'top.manual', icon: 'course', need: 'server', run: openManual },
  keys: { word: 'top.keys', icon: 'question', run: () => (presentation.help = true) },
} satisfies Record<string, Command>;

export type CommandId = keyof typeof commands;
export const COMMANDS: Record<CommandId, Command> = commands;
