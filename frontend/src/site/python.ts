/** Downloads and starts Python in the worker, ready to import Orrery. */
import type { loadPyodide, PyodideAPI } from 'pyodide';

/** start.json of a site (`orrery.site.building`). `first`: the packs that the start needs, with their sizes. */
interface Start {
  loader: string;
  settings: string;
  packs: string[];
  first: Record<string, number>;
}

async function fetched(url: string): Promise<Response> {
  const response = await fetch(url).catch(() => null);
  if (!response?.ok) throw new Error(`${url}: ${response ? `HTTP ${response.status}` : 'no answer'}`);
  return response;
}

/** An import cannot wait, so a rarely used package is fetched without waiting. */
function fetchedNow(url: string): Uint8Array {
  const request = new XMLHttpRequest();
  request.open('GET', url, false);
  request.responseType = 'arraybuffer';
  request.send();
  if (request.status !== 200) throw new Error(`${url}: HTTP ${request.status}`);
  return new Uint8Array(request.response as ArrayBuffer);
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

/** `files`: the address of the site's files. `loaded` gets the share of the download that is done. */
export async function startPython(files: string, loaded: (share: number) => void): Promise<{ python: PyodideAPI; settings: string }> {
  const importing = import(/* @vite-ignore */ `${files}pyodide/pyodide.mjs`) as Promise<{ loadPyodide: typeof loadPyodide }>;
  const starting = importing.then((module) => module.loadPyodide({ indexURL: `${files}pyodide/` }));
  const downloading = (async () => {
    const start = (await (await fetched(`${files}start.json`)).json()) as Start;
    const all = Object.values(start.first).reduce((sum, size) => sum + size, 0);
    let done = 0;
    const one = async (name: string) => [name, await counted(`${files}python/${name}.pack`, (bytes) => loaded((done += bytes) / all))] as const;
    return { start, packs: new Map(await Promise.all(Object.keys(start.first).map(one))) };
  })();
  const [python, { start, packs }] = await Promise.all([starting, downloading]);
  const install = python.runPython(`${start.loader}\nlambda names, fetch: install(names, lambda name: fetch(name).to_bytes())`) as (names: string[], fetch: (name: string) => Uint8Array) => void;
  install(start.packs, (name) => {
    const pack = packs.get(name) ?? fetchedNow(`${files}python/${name}.pack`);
    packs.delete(name);
    return pack;
  });
  return { python, settings: start.settings };
}
