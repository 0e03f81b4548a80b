/**
 * Cordon, drain and uncordon with kubectl in the terminal below the stage, which shows the command, what a drain waits for,
 * and errors. The commands are inputs of the run.
 */
import { route } from '../state/route.svelte';
import { store } from '../state/store.svelte';
import { t } from '../text/index.svelte';
import { drawer } from '../state/drawer.svelte';
import { type Action, canUndo } from './actions';
import { lastNodeText, stalledText } from './faults/requests';
import { expectation } from '../state/expectation.svelte';

/** Options for draining a node of the lecture: DaemonSet Pods stay, emptyDir data is deleted. */
const DRAIN = '--ignore-daemonsets --delete-emptydir-data';

export function kubectl(words: string): void {
  if (route.view !== 'terminal' && route.view !== 'exercise') drawer.open = true;
  drawer.waiting = [...drawer.waiting, `kubectl ${words}`];
}

export function nodeActions(name: string): Action[] {
  const node = store.table('node').get(`node/${name}`);
  if (!node) return [];
  const uncordon = () => kubectl(`uncordon ${name}`);
  const closing = (words: string, watch: string, instead = () => '') => () => {
    kubectl(words);
    canUndo(uncordon);
    expectation.set(() => stalledText() || instead() || watch, uncordon);
  };
  const drain: Action = { id: 'drain', label: t('act.drain'), icon: 'drain', run: closing(`drain ${name} ${DRAIN}`, t('act.watch.drain', { node: name }), () => lastNodeText(name)) };
  return node.unschedulable
    ? [{ id: 'uncordon', label: t('act.uncordon'), icon: 'tick', run: uncordon }, drain]
    : [{ id: 'cordon', label: t('act.cordon'), icon: 'cordon', run: closing(`cordon ${name}`, t('act.watch.cordon', { node: name })) }, drain];
}
