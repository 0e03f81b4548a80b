/** What follows a click on an action: its form, its command and output, or its error, at the place of the click. */
import { access } from '../../state/access.svelte';
import { type Api, ApiError, apiOf } from '../../state/api';
import { currentBranch } from '../../state/currentBranch.svelte';
import { drawer } from '../../state/drawer.svelte';
import { showLogs } from '../../state/logs.svelte';
import type { Anchor } from '../../state/menu.svelte';
import { route } from '../../state/route.svelte';
import { settings } from '../../settings/settings.svelte';
import { store } from '../../state/store.svelte';
import { toasts } from '../../state/toasts.svelte';
import { undoOffer } from '../../state/undoOffer.svelte';
import { t } from '../../text/index.svelte';
import type { ActionProgress } from '../../wire';
import { attempt, beforeUndo, canUndo, forget, inject } from '../actions';
import { inThePresent } from '../branches';
import type { Action, Command } from './action';

type Clicked = Pick<Action, 'label' | 'hint' | 'command' | 'faults' | 'show'>;

const [FIRST_LOOK_MS, SLOWEST_LOOK_MS] = [60, 700];
/** The exit code of a command that somebody has stopped. */
const INTERRUPTED = 130;
/** The statuses of a request while the server is down, and while it replays the run. */
const UNAVAILABLE = [0, 502, 503];

/** `shown`: the click that is on the screen. `ended` counts the clicks that are over, so that menus can refresh. */
export const clicks = $state<{ shown: Click | null; ended: number }>({ shown: null, ended: 0 });

/** A stepper's commands run one after the other, so that two quick clicks add two replicas. */
let stepping: Promise<unknown> = Promise.resolve();

export const isStep = ({ command }: Clicked): boolean => command?.place === 'stepper' && !command.form;

export function activate(action: Clicked, at: Anchor): void {
  const { command, show } = action;
  if (show) return show();
  const isTyped = command?.effect === 'terminal' || (command?.effect === 'logs' && !access.may('pictures'));
  if (isTyped) return typeInTerminal(command.line!);
  if (command?.effect === 'logs') {
    const [, resource = '', namespace = '', name = ''] = command.of.split('/');
    return showLogs({ resource, namespace, name });
  }
  const click = new Click(action, at);
  if (command) clicks.shown = click;
  if (isStep(action)) stepping = stepping.then(() => click.start());
  else if (!command?.form) void click.start();
}

function typeInTerminal(line: string): void {
  if (route.view !== 'terminal' && route.view !== 'exercise') drawer.open = true;
  drawer.waiting = [...drawer.waiting, line];
}

/** Returns nothing while the run is unavailable, because the command continues after a restart. */
async function progressOf(run: Api, number: number): Promise<ActionProgress | undefined> {
  try {
    return await run.actionProgress(number);
  } catch (error) {
    const hasFailed = store.branches.some(({ id, state }) => id === run.branch && state === 'failed');
    if (error instanceof ApiError && UNAVAILABLE.includes(error.status) && !hasFailed) return undefined;
    throw error;
  }
}

export class Click {
  state = $state<'asking' | 'running' | 'done' | 'failed'>('running');
  progress = $state.raw<ActionProgress>();
  error = $state('');
  private run: Api | undefined;

  constructor(
    readonly action: Clicked,
    readonly at: Anchor,
  ) {
    if (action.command?.form) this.state = 'asking';
  }

  async start(values: Record<string, string> = {}, run?: Api): Promise<void> {
    const { command, faults = [] } = this.action;
    [this.state, this.error, this.progress] = ['running', '', undefined];
    await attempt(command ? this.carryOut(command, values, run) : inject(faults), (text) => (this.error = text));
    this.end();
  }

  stop(): void {
    if (this.run && this.progress) void attempt(this.run.stopAction(this.progress.number));
  }

  /** An error is never lost: it comes back to the screen, or becomes a note if another click is shown. */
  private end(): void {
    const { command, label } = this.action;
    this.state = this.error || (command && this.progress?.status !== 0) ? 'failed' : 'done';
    clicks.ended += 1;
    const problem = this.error || (this.progress?.status ? this.progress.output.trim().split('\n').at(-1) : '');
    if (!problem || this.progress?.status === INTERRUPTED) return;
    clicks.shown ??= this;
    if (clicks.shown !== this) toasts.say(t('deploy.failed', { object: label, message: problem }), true);
  }

  private async carryOut(command: Command, values: Record<string, string>, given?: Api): Promise<void> {
    const request = { action: command.id, of: command.of, values, language: settings.language };
    const send = async (asked: Api) => {
      const [first, run] = [await asked.act(request), apiOf(asked.branch || currentBranch.id)];
      return { first, run, undo: this.offerUndo(command, run) };
    };
    const { first, run, undo } = await beforeUndo(given ? send(given) : inThePresent(send));
    [this.run, this.progress] = [run, first];
    const began = store.run;
    const isReplaced = () =>
      began?.branch === run.branch && store.run?.branch === run.branch && store.run.id !== began.id;
    for (let ms = FIRST_LOOK_MS; this.progress.status === null; ms = Math.min(SLOWEST_LOOK_MS, ms * 1.3)) {
      await new Promise((resolve) => setTimeout(resolve, ms));
      if (isReplaced()) return;
      this.progress = (await progressOf(run, first.number)) ?? this.progress;
    }
    if (this.progress.status !== 0 && undoOffer.current === undo) undoOffer.clear();
  }

  /** Offers to undo the command in its own run. Any change outdates the previous offer. */
  private offerUndo({ of, undo, watch, effect }: Command, run: Api): unknown {
    if (effect !== 'report') forget();
    if (!undo) return undefined;
    const back = () => {
      forget();
      void new Click({ label: t('faults.undo'), command: { id: undo, of } }, this.at).start({}, run);
    };
    canUndo(back);
    if (watch) undoOffer.set(back);
    return back;
  }
}
