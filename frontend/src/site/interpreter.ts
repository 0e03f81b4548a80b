/** Starts Pyodide, anew or from a snapshot. Only this file uses Pyodide's private parts; its version is locked. */
import type { loadPyodide, PyodideAPI, PyodideConfig } from 'pyodide';
import type { Snapshot } from './snapshot';

const PACKAGES = '/packages'; // `FOLDER` of `orrery.in_browser.loader`
const STANDARD_STREAMS = 3;

type FileSystem = PyodideAPI['FS'];
type Files = Snapshot['files'];

/** Emscripten's module. */
interface Runtime {
  FS: FileSystem & { streams: unknown[] };
  API: { config: PyodideConfig & { _makeSnapshot?: boolean }; makeSnapshot(): Uint8Array<ArrayBuffer> };
  HEAP8: Int8Array;
  wasmTable: WebAssembly.Table;
  growMemory(bytes: number): void;
  loadDynamicLibrary(path: string, flags: object, scope: object): void;
}

export function writeFiles(system: FileSystem, files: Files): void {
  for (const [path, contents] of files) {
    system.mkdirTree(path.slice(0, path.lastIndexOf('/')));
    system.writeFile(path, contents);
  }
}

function filesIn(system: FileSystem, folder: string): Files {
  const paths = system.readdir(folder).flatMap((name: string) => (['.', '..'].includes(name) ? [] : `${folder}/${name}`));
  return paths.flatMap((path: string): Files => (system.isDir(system.stat(path).mode) ? filesIn(system, path) : [[path, system.readFile(path)]]));
}

export class Interpreter {
  private constructor(
    readonly python: PyodideAPI,
    private readonly runtime: Runtime,
    private readonly functions: number,
  ) {}

  /** `folder`: the address of Pyodide's files. The `native` modules are linked before Python starts, so that they have
   * the same addresses in every start: a snapshot is full of them. */
  static async start(folder: string, native: Promise<Files>, snapshot?: Snapshot): Promise<Interpreter> {
    const [{ loadPyodide: load }, { default: create }, memory] = await Promise.all([
      import(/* @vite-ignore */ `${folder}pyodide.mjs`) as Promise<{ loadPyodide: typeof loadPyodide }>,
      import(/* @vite-ignore */ `${folder}pyodide.asm.mjs`) as Promise<{ default: (settings: object) => Promise<Runtime> }>,
      snapshot?.memory.arrayBuffer(),
    ]);
    let runtime!: Runtime;
    const createPyodideModule = async (settings: object) => {
      const modules = await native;
      function onRuntimeInitialized(this: Runtime): void {
        writeFiles(this.FS, [...(snapshot?.files ?? []), ...modules]);
        for (const [path] of modules) this.loadDynamicLibrary(path, { global: false, nodelete: true }, {});
        if (memory) this.growMemory(memory.byteLength);
      }
      return (runtime = await create(Object.assign(settings, { onRuntimeInitialized })));
    };
    try {
      const python = await load({ indexURL: folder, createPyodideModule, _loadSnapshot: memory } as object);
      return new Interpreter(python, runtime, runtime.wasmTable.length);
    } finally {
      memory?.transfer(0); // Pyodide would keep it
    }
  }

  /** Throws if Python has anything outside its memory and its packages. */
  snapshot(): Snapshot {
    const { API, FS, wasmTable } = this.runtime;
    for (let at = this.functions; at < wasmTable.length; at++) if (wasmTable.get(at)) throw new Error('Python has linked further functions');
    if (FS.streams.slice(STANDARD_STREAMS).some(Boolean)) throw new Error('Python has an open file');
    API.config._makeSnapshot = true;
    const bytes = API.makeSnapshot();
    const memory = new Blob([bytes]);
    bytes.buffer.transfer(0);
    return { memory, files: filesIn(FS, PACKAGES).filter(([path]) => !path.endsWith('.so')) };
  }
}
