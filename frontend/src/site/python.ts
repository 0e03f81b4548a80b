/** Downloads and starts Python in the worker, ready to import Orrery. */
import type { loadPyodide, PyodideAPI } from 'pyodide';

/** start.json (`orrery.site.worker_files`). `first`: the packs that the start needs, with their sizes; `later`: the others. */
interface Start {
  loader: string;
  settings: string;
  contents: string;
  first: Record<string, number>;
  later: string[];
}

const LATER_MS = 2000; // the page first gets its own files
const RETRY_MS = 3000;

const problemOf = (url: string, status: number) => `${url}: ${status ? `HTTP ${status}` : 'no answer'}`;

async function fetched(url: string): Promise<Response> {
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
function fetchedNow(url: string, missing: (reason: string) => void): Uint8Array {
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

async function counted(url: string, count: (bytes: number) => void): Promise<Uint8Array<ArrayBuffer>> {
  const counter = new TransformStream<Uint8Array, Uint8Array>({
    transform(piece, stream) {
      count(piece.length);
      stream.enqueue(piece);
    },
  });
  return new Uint8Array(await new Response((await fetched(url)).body!.pipeThrough(counter)).arrayBuffer());
}

/**
 * `files`: the address of the site's files. `loaded` gets the share of the download that is done. `missing` is told why
 * Python waits for a pack, and '' when it goes on. Call `fetchRest` when the cluster is live.
 */
export async function startPython(
  files: string,
  loaded: (share: number) => void,
  missing: (reason: string) => void,
): Promise<{ python: PyodideAPI; settings: string; fetchRest: () => void }> {
  const urlOf = (name: string) => `${files}python/${name}.pack`;
  const importing = import(/* @vite-ignore */ `${files}pyodide/pyodide.mjs`) as Promise<{ loadPyodide: typeof loadPyodide }>;
  const starting = importing.then((module) => module.loadPyodide({ indexURL: `${files}pyodide/` }));
  const downloading = (async () => {
    const start = (await (await fetched(`${files}start.json`)).json()) as Start;
    const all = Object.values(start.first).reduce((sum, size) => sum + size, 0);
    let done = 0;
    const one = async (name: string) => [name, await counted(urlOf(name), (bytes) => loaded((done += bytes) / all))] as const;
    return { start, packs: new Map(await Promise.all(Object.keys(start.first).map(one))) };
  })();
  const [python, { start, packs }] = await Promise.all([starting, downloading]);
  const wanted = new Set(start.later);
  const install = python.runPython(`${start.loader}\ninstall_from_javascript`) as (contents: string, fetch: (name: string) => Uint8Array) => void;
  install(start.contents, (name) => {
    const pack = packs.get(name) ?? fetchedNow(urlOf(name), missing);
    packs.delete(name);
    wanted.delete(name);
    return pack;
  });
  // A page on plain HTTP has no service worker that would keep them. After a failure, the import fetches the pack.
  const keep = (name: string) => counted(urlOf(name), () => {}).then((pack) => packs.set(name, pack), () => {});
  return { python, settings: start.settings, fetchRest: () => void setTimeout(() => wanted.forEach(keep), LATER_MS) };
}
