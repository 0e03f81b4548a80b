/** Requests that change the run: each is sent, and its error is shown. The menus are in `menus`. */
import { access } from '../state/access.svelte';
import { api, ApiError } from '../state/api';
import { route } from '../state/route.svelte';
import { store } from '../state/store.svelte';
import { t } from '../text/index.svelte';
import type { ControlRequest, FaultRequest } from '../wire';
import { definitions } from '../state/definitions.svelte';
import { isMomentary, repairs, undoOf } from './faults/requests';
import { inThePresent } from './branches';
import { undoOffer } from '../state/undoOffer.svelte';
import { toasts } from '../state/toasts.svelte';

type Say = (text: string, bad: boolean) => void;
const toast: Say = (text, bad) => toasts.say(text, bad);

/** An exam or an exercise has locked it, so nothing has gone wrong. */
const isLocked = (error: unknown) => error instanceof ApiError && error.status === 403 && ['exam', 'aid'].includes(error.field);

/** Waits for a request and shows its error in one sentence. If it needs a student's code, the page asks for that. */
export async function attempt<T>(work: Promise<T>, say: Say = toast): Promise<T | undefined> {
  try {
    return await work;
  } catch (error) {
    if (error instanceof ApiError && error.field === 'code' && !access.enteringCode) {
      access.enteringCode = true;
      access.load().catch(() => undefined); // the lecturer may have signed this device out
    } else say(error instanceof Error && error.message ? error.message : t('app.failed'), !isLocked(error));
    return undefined;
  }
}

export function control(request: ControlRequest): void {
  void attempt(api.control(request));
}

export const fault = (request: FaultRequest): Promise<void> => attempt(inject([request]));

/** Breaks or repairs things. They are undone in the same run, whatever is on the screen then. */
export function inject(requests: readonly FaultRequest[]): Promise<void> {
  const request = requests[0]!;
  const described = definitions.arrived().then(() => undoOf(request));
  const done = inThePresent(async (run) => {
    await Promise.all(requests.map((each) => run.fault(each)));
    const repair = await described;
    const back = () => {
      if (last?.back === back) forget();
      for (const each of requests) void attempt(run.fault(undoOf(each)!));
    };
    const isUndoable = repair !== null && !isMomentary(request.fault);
    if (isUndoable) canUndo(back, repair);
    else if (last?.repair && repairs(request, last.repair)) forget();
    if (isUndoable) undoOffer.set(back);
    else undoOffer.clear();
  });
  return beforeUndo(done);
}

/** A callback that sends the fault. */
export const sending = (request: FaultRequest) => () => fault(request);

let last: { back: () => void; repair: FaultRequest | null } | null = null;

/** Actions whose answer has not come yet. Their effect can be on the screen already. */
const unanswered = new Set<Promise<unknown>>();

/** Makes an undo wait for this action, so that it does not undo the one before. */
export function beforeUndo<T>(action: Promise<T>): Promise<T> {
  unanswered.add(action);
  return action.finally(() => unanswered.delete(action));
}

/** Sets what undoes the last action; `repair` is the request if that was a fault. */
export function canUndo(back: () => void, repair: FaultRequest | null = null): void {
  last = { back, repair };
}

/** Forgets the last action once it is undone: undoing it again would restart a running process. */
export function forget(): void {
  last = null;
  undoOffer.clear();
}

/** Undoes the last fault, cordon or drain. */
export function undo(): void {
  if (unanswered.size > 0) return void Promise.all(unanswered).then(undo, () => undefined); // a refused one has changed nothing
  const back = last?.back;
  if (!back) return store.inExam ? undefined : toast(t('act.nothingToUndo'), false);
  forget();
  back();
}

/** Repairs everything, and stops chaos. */
export function heal(): void {
  if (store.table('chaos').size > 0) void attempt(inThePresent((run) => run.chaos({ on: false, seed: 0, wild: false })));
  void fault({ fault: 'heal-all' });
}

export async function addShop(): Promise<void> {
  const failed = (await attempt(inThePresent((run) => run.addShop())))?.results.find(({ verb }) => verb === 'failed');
  if (failed) toast(t(failed.why ? `deploy.${failed.why}` : 'deploy.failed', { object: failed.object, message: failed.message }), true);
}

/** Applies YAML like `kubectl apply`; `say` shows errors. True if every object was applied. */
export async function apply(text: string, say: Say = toast): Promise<boolean> {
  const reply = await attempt(inThePresent((run) => run.apply(text)), say);
  if (!reply) return false;
  let well = true;
  for (const result of reply.results) {
    const bad = result.verb === 'failed';
    well &&= !bad;
    const key = result.why ? (`deploy.${result.why}` as const) : (`deploy.${result.verb}` as const);
    (bad ? say : toast)(t(key, { object: result.object, message: result.message }), bad);
  }
  if (well && reply.flow > 0) route.choose(null);
  return well;
}
