/** Whether this device is too weak for a cluster. Only Chromium tells its memory, and only over HTTPS, so the page also
 * watches what happens. What it finds holds for this tab. */
import type { SiteLink } from '../link.svelte';

const LEAST_GIGABYTES = 2;
/** Only the cheapest Android phones have so few. Safari gives small numbers on fast phones too. */
const FEW_CORES = 4;
export const SLOW_START_S = 60;
const [RUNS, WEAK] = ['orrery-worker-runs', 'orrery-weak-device'];

type Device = Pick<Navigator, 'userAgent' | 'hardwareConcurrency'> & { deviceMemory?: number };

function has(name: string): boolean {
  try {
    return sessionStorage.getItem(name) !== null;
  } catch {
    return false;
  }
}

function note(name: string, isSo: boolean): void {
  try {
    if (isSo) sessionStorage.setItem(name, '');
    else sessionStorage.removeItem(name);
  } catch {
    // the browser keeps nothing for this page
  }
}

export function isWeak({ deviceMemory, userAgent, hardwareConcurrency }: Device = navigator): boolean {
  if (typeof WebAssembly === 'undefined' || has(WEAK)) return true;
  return deviceMemory === undefined ? userAgent.includes('Android') && hardwareConcurrency <= FEW_CORES : deviceMemory < LEAST_GIGABYTES;
}

export const noteWeak = (): void => note(WEAK, true);

/** Whether the last page in this tab ended on the screen, with a worker, and without being left. That is how a phone
 * reacts to a lack of memory. True only once. */
export function takeCrash(): boolean {
  const hasCrashed = has(RUNS);
  note(RUNS, false);
  return hasCrashed;
}

/** Until the worker ends. Downloads and the time in the background do not count towards a slow start. */
export function watchWorker(link: Pick<SiteLink, 'state' | 'hasEnded'>, onSlow: () => void): void {
  const watch = new AbortController();
  let startingS = 0;
  const end = () => (watch.abort(), clearInterval(timer), note(RUNS, false));
  const look = () => (link.hasEnded ? end() : note(RUNS, !document.hidden)); // any phone may close a tab in the background
  const timer = setInterval(() => {
    if (link.state.phase === 'starting' && !document.hidden && ++startingS === SLOW_START_S) onSlow();
    look();
  }, 1000);
  addEventListener('visibilitychange', look, { signal: watch.signal });
  addEventListener('pagehide', end, { signal: watch.signal });
  look();
}
