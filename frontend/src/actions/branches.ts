/** Branches: acting in the past creates one, and a link or file is opened as one. */
import { type Api, apiOf, api } from '../state/api';
import { currentBranch } from '../state/currentBranch.svelte';
import { backend } from '../backends/current';
import { store } from '../state/store.svelte';
import { clockText } from '../text/format';
import { inBoth, localize, t } from '../text/index.svelte';
import type { BranchView } from '../wire';
import { holding } from './holding.svelte';
import { newBranches } from './newBranches.svelte';
import { currentPlace, isStillAt, type Place } from './place';
import { toasts } from '../state/toasts.svelte';

const LOOK_MS = 60;
/** How long a new branch may be missing in the server's list. */
const MISSING_MS = 15_000;

const second = (ns: number) => clockText(ns).slice(0, 8);

/** The branch whose records are on the screen; while the page changes to another one, still the old one. */
const onScreen = () => store.run?.branch ?? currentBranch.id;

/** The branch's name; unnamed ones get a name in the page's language. */
export function branchName(branch: { id: string; name: string; forked_ns?: number | null }): string {
  if (branch.id === 'main' && branch.name === 'main') return t('branch.main');
  const { ko, en } = inBoth('branch.privateTask');
  if (branch.name === `${ko} / ${en}`) return t('branch.privateTask'); // PRIVATE_TASK of exercise_service.py
  const forkedNs = branch.forked_ns ?? null;
  return forkedNs !== null && branch.name === second(forkedNs) ? t('branch.at', { time: branch.name }) : branch.name;
}

/** Creates a branch at an instant of the past and shows it. Rejects with an ApiError if that fails. */
export async function fork(ns: number, name = ''): Promise<BranchView> {
  const asked = currentPlace();
  const made = await whenReady(await apiOf(onScreen()).fork(Math.round(ns), name || second(ns)));
  if (await show(made, asked)) toasts.say(t('branch.forked', { time: second(ns) }), false);
  return made;
}

/** Begins a run of the cluster in a configuration's text, and shows it. */
export async function openCluster(text: string): Promise<void> {
  const asked = currentPlace();
  await show(await whenReady(await api.open(text, true)), asked);
}

/** Opens a run from its link or file and shows it. */
export async function open(text: string): Promise<BranchView> {
  const asked = currentPlace();
  const made = await whenReady(await api.open(text));
  await show(made, asked);
  if (made.same !== false) toasts.say(t('branch.opened', { name: branchName(made), digest: made.digest }), false);
  return made;
}

/** Opens an earlier run. Its recording is shown at once, and the run continues when it is ready. */
export async function openStored(run: string): Promise<void> {
  const asked = currentPlace();
  const { runs } = await api.changeRun(run, 'open');
  const branch = runs.find(({ id }) => id === run)?.branch;
  if (branch) await show({ id: branch }, asked);
}

/** Waits for a new branch; its progress is on the screen meanwhile. */
export async function whenReady(made: BranchView): Promise<BranchView> {
  const { id } = made;
  // A worker tells nothing while it boots a cluster.
  if (backend.runsHere(id) && !store.branches.some((each) => each.id === id)) store.follow([...store.branches.filter((each) => backend.runsHere(each.id)), made]);
  newBranches.await(id);
  try {
    for (let missingMs = 0; missingMs < MISSING_MS; missingMs += LOOK_MS) {
      const branch = store.branches.find((item) => item.id === id);
      if (branch?.state === 'failed') throw new Error(localize(branch.message));
      if (branch?.state === 'ready') return branch;
      if (branch) missingMs = 0;
      await pause();
    }
    throw new Error(t('branch.gone'));
  } finally {
    newBranches.end(id);
  }
}

/** Shows a new branch. If the user has gone elsewhere or is typing, it is only offered, and the result is false. */
export async function show(branch: Pick<BranchView, 'id'>, asked: Place): Promise<boolean> {
  if (!isStillAt(asked)) {
    newBranches.offered = branch;
    return false;
  }
  store.goTo(branch.id);
  while (store.run?.branch !== branch.id && currentBranch.id === branch.id) await pause();
  store.frame(0); // a story that begins before the branch's first frame would be shown only from its middle
  return true;
}

const pause = () => new Promise((resolve) => setTimeout(resolve, LOOK_MS));

/** The branches that are being created for actions in the past, by the branch and the instant on the screen. */
const forks = new Map<string, Promise<BranchView>>();

/** Acts in the run on the screen. In the past it first creates a branch and acts there, and the branch plays on. A held story plays on too. */
export async function inThePresent<T>(act: (run: Api) => Promise<T>): Promise<T> {
  if (store.prepared) return act(api); // its first change continues it live
  if (holding.isOn && (store.live || holding.isAtPresent)) {
    const done = act(apiOf(onScreen()));
    holding.resume();
    return done;
  }
  if (store.live) return act(apiOf(onScreen()));
  store.stopPlayback();
  const from = `${onScreen()} ${store.ns}`;
  let making = forks.get(from);
  if (!making) {
    making = fork(store.ns).finally(() => forks.delete(from));
    forks.set(from, making);
  }
  const run = apiOf((await making).id);
  const done = act(run);
  await run.control({ action: 'play' });
  return done;
}
