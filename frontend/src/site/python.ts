/** Downloads and starts Python in the worker, and imports Orrery. */
import type { PyodideAPI } from 'pyodide';
import { counted, fetched, fetchedNow } from './downloads';
import { Interpreter } from './interpreter';
import type { Snapshot } from './snapshot';

/** start.json (`orrery.site.worker_files`). `first`: the packs that the start needs, with their sizes; `later`: the
 * others. `native`: the files of modules in WebAssembly, by their paths in Python. */
interface Start {
  loader: string;
  settings: string;
  contents: string;
  first: Record<string, number>;
  later: string[];
  native: Record<string, string>;
}

/** `Packs` of `orrery.in_browser.loader`. */
interface Packs {
  connect(fetch: ((name: string) => Uint8Array) | undefined): void;
  forget_imported(): void;
}

export interface Python {
  python: PyodideAPI;
  settings: string;
  /** Undefined if there can be none. */
  snapshot(): Snapshot | undefined;
  /** For when the cluster is live. */
  fetchRest(): void;
}

export const SERVER = 'orrery.in_browser.server';
const LATER_MS = 2000; // the page first gets its own files

/**
 * `files`: the address of the site's files. `loaded` gets the share of the download that is done. `missing` is told why
 * Python waits for a pack, and '' when it goes on.
 */
export async function startPython(files: string, loaded: (share: number) => void, missing: (reason: string) => void, from?: Snapshot): Promise<Python> {
  const urlOf = (name: string) => `${files}python/${name}.pack`;
  const reading = fetched(`${files}start.json`).then((response) => response.json() as Promise<Start>);
  const native = reading.then((start) =>
    Promise.all(Object.entries(start.native).map(async ([path, name]): Promise<[string, Uint8Array]> => [path, await counted(files + name, () => {})])),
  );
  const downloading = reading.then(async ({ first }) => {
    const all = Object.values(first).reduce((sum, size) => sum + size, 0);
    let done = 0;
    const one = async (name: string) => [name, await counted(urlOf(name), (bytes) => loaded((done += bytes) / all))] as const;
    return new Map(await Promise.all(from ? [] : Object.keys(first).map(one)));
  });
  const [interpreter, start, fetchedPacks] = await Promise.all([Interpreter.start(`${files}pyodide/`, native, from), reading, downloading, native]);
  const { python } = interpreter;
  const wanted = new Set(start.later);
  const fetchPack = (name: string) => {
    const pack = fetchedPacks.get(name) ?? fetchedNow(urlOf(name), missing);
    fetchedPacks.delete(name);
    wanted.delete(name);
    return pack;
  };
  if (!from) python.globals.set('packs', python.runPython(`${start.loader}\ninstall_from_javascript`)(start.contents, fetchPack));
  const packs = python.globals.get('packs') as Packs;
  packs.connect(fetchPack);
  python.pyimport(SERVER);
  packs.forget_imported();
  const snapshot = () => {
    packs.connect(undefined);
    try {
      return interpreter.snapshot();
    } catch (error) {
      return void console.warn('The next visit will start slowly.', error);
    } finally {
      packs.connect(fetchPack);
    }
  };
  // A page on plain HTTP has no service worker that would keep them. After a failure, the import fetches the pack.
  const keep = (name: string) => counted(urlOf(name), () => {}).then((pack) => fetchedPacks.set(name, pack), () => {});
  return { python, settings: start.settings, snapshot, fetchRest: () => void setTimeout(() => wanted.forEach(keep), LATER_MS) };
}
