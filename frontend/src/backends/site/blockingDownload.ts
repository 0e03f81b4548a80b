/** The download of a pack that Python needs at once. An import can neither wait for a promise nor fail without changing
 * the run, so the whole worker waits, and tries until it has the file. */
import { causeOfWrong, fileOf, PAUSES_MS, STALL_S, type DownloadProblem, type KnownFile } from './downloads';

const LONGEST_TRY_S = 320;

/** Stops the worker. */
function sleep(ms: number): void {
  const end = performance.now() + ms;
  try {
    Atomics.wait(new Int32Array(new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true }).buffer), 0, 0, ms);
  } catch {
    while (performance.now() < end); // a browser without shared memory
  }
}

function once(url: string, known: KnownFile, limitS: number): Uint8Array | Pick<DownloadProblem, 'cause' | 'detail'> {
  const request = new XMLHttpRequest();
  request.open('GET', url, false);
  request.responseType = 'arraybuffer';
  request.timeout = limitS * 1000;
  try {
    request.send();
  } catch (error) {
    return { cause: (error as Error).name === 'TimeoutError' ? 'stalled' : 'unreachable', detail: '' };
  }
  if (request.status !== 200) return { cause: request.status ? 'status' : 'unreachable', detail: String(request.status) };
  const bytes = new Uint8Array(request.response as ArrayBuffer);
  return known.matches([bytes]) ? bytes : { cause: causeOfWrong(request.getResponseHeader('content-type') ?? ''), detail: '' };
}

/** `retrying` is told why it tries again, and null when it has the file after that. */
export function downloadNow(url: string, known: KnownFile, retrying: (problem: DownloadProblem | null) => void): Uint8Array {
  let [address, limitS] = [url, STALL_S];
  for (let failures = 0; ; failures++) {
    const result = once(address, known, limitS);
    if (result instanceof Uint8Array) {
      if (failures > 0) retrying(null);
      return result;
    }
    retrying({ file: fileOf(url), ...result, isFinal: failures >= PAUSES_MS.length });
    // Such a request shows no progress, so a slow network looks like a stalled one.
    if (result.cause === 'stalled') limitS = Math.min(2 * limitS, LONGEST_TRY_S);
    // A cache may hold the wrong answer.
    else if (result.cause !== 'unreachable') address = `${url}?try=${Date.now()}`;
    sleep(PAUSES_MS[failures] ?? PAUSES_MS.at(-1)!);
  }
}
