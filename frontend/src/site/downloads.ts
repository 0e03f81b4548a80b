/** The downloads of the worker. */

const RETRY_MS = 3000;

const problemOf = (url: string, status: number) => `${url}: ${status ? `HTTP ${status}` : 'no answer'}`;

export async function fetched(url: string): Promise<Response> {
  const response = await fetch(url).catch(() => null);
  if (!response?.ok) throw new Error(problemOf(url, response?.status ?? 0));
  return response;
}

/** Stops the worker. */
function sleep(ms: number): void {
  const end = performance.now() + ms;
  try {
    Atomics.wait(new Int32Array(new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true }).buffer), 0, 0, ms);
  } catch {
    while (performance.now() < end); // a browser without shared memory
  }
}

/** An import can neither wait for a promise nor fail without changing the run, so the whole worker waits. */
export function fetchedNow(url: string, missing: (reason: string) => void): Uint8Array {
  for (let hasFailed = false; ; hasFailed = true) {
    const request = new XMLHttpRequest();
    request.open('GET', url, false);
    request.responseType = 'arraybuffer';
    try {
      request.send();
    } catch {
      // its status is 0
    }
    if (request.status === 200) {
      if (hasFailed) missing('');
      return new Uint8Array(request.response as ArrayBuffer);
    }
    missing(problemOf(url, request.status));
    sleep(RETRY_MS);
  }
}

export async function counted(url: string, count: (bytes: number) => void): Promise<Uint8Array<ArrayBuffer>> {
  const counter = new TransformStream<Uint8Array, Uint8Array>({
    transform(piece, stream) {
      count(piece.length);
      stream.enqueue(piece);
    },
  });
  return new Uint8Array(await new Response((await fetched(url)).body!.pipeThrough(counter)).arrayBuffer());
}
