/** The Web Worker of a static site: it runs Orrery's server (`orrery.site.browser`), and keeps its files. */
import type { PyProxy } from 'pyodide/ffi';
import { DownloadError } from './downloads';
import { writeFiles } from './interpreter';
import { channelName, failedBy, reasonOf, type FromWorker, type SiteState, type ToWorker } from './messages';
import { SERVER, startPython, type Python } from './python';
import { KeptSnapshot, type Snapshot } from './snapshot';
import { KeptFiles } from './storage';

interface BrowserServer {
  start(): Promise<void>;
  request(id: string, method: string, address: string, body: string): void;
  open(id: string, address: string): void;
  send(id: string, text: string): void;
  close(id: string): void;
  changes(): PyProxy;
}

const SAVE_MS = 500;
const DESK = 'desk'; // the ids of the presenter's window begin with this

/** A browser keeps the files of one student: the next one at this computer must not find them. */
const folderOf = (student: string) => (student ? `/data-${student}` : '/data');

let server: BrowserServer | null = null;
let desk: BroadcastChannel | null = null;
let snapshots: KeptSnapshot | null = null;
const early: ToWorker[] = [];

function tell(message: FromWorker): void {
  const isForDesk = 'id' in message && message.id.startsWith(DESK);
  if (isForDesk || message.kind === 'state') desk?.postMessage(message);
  if (!isForDesk) postMessage(message);
}

const tellState = (state: SiteState) => tell({ kind: 'state', state });

function stop(state: SiteState): void {
  tellState(state);
  close();
}

function take(message: ToWorker): void {
  if (message.kind === 'start') void start(message.files, message.storage, message.student).catch(fail);
  else if (!server) early.push(message);
  else if (message.kind === 'request') server.request(message.id, message.method, message.address, message.body);
  else if (message.kind === 'open') server.open(message.id, message.address);
  else if (message.kind === 'send') server.send(message.id, message.text);
  else server.close(message.id);
}

function fail(error: unknown): void {
  console.error(error);
  server = null;
  const tidied = error instanceof DownloadError ? snapshots?.confirm() : snapshots?.replace(undefined);
  void Promise.resolve(tidied).then(() => stop(failedBy(error)));
}

/** The data folder's files of the last visit. Null if the browser keeps nothing for this page. */
async function lastVisit(storage: string, student: string): Promise<{ kept: KeptFiles; files: Snapshot['files'] } | null> {
  let kept: KeptFiles;
  try {
    kept = await KeptFiles.open(storage);
  } catch (error) {
    tell({ kind: 'unsaved', reason: reasonOf(error) });
    return null;
  }
  const files = await kept.take();
  const others = files.filter(([path]) => !path.startsWith(`${folderOf(student)}/`));
  if (others.length > 0) await kept.save(others.map(([path]) => [path, undefined]));
  return { kept, files: files.filter((file) => !others.includes(file)) };
}

async function keepSaving(kept: KeptFiles, from: BrowserServer): Promise<void> {
  for (let problem = ''; ; await new Promise((resolve) => setTimeout(resolve, SAVE_MS))) {
    const found = from.changes();
    const changes = found.toJs({ dict_converter: (entries) => [...entries] as never }) as [string, Uint8Array | undefined][];
    found.destroy();
    const before = problem;
    try {
      if (!(await kept.save(changes))) return stop({ phase: 'elsewhere' });
      problem = '';
    } catch (error) {
      problem = reasonOf(error);
      await snapshots?.replace(undefined); // the run needs the space more
    }
    if (problem !== before) tell({ kind: 'unsaved', reason: problem });
  }
}

/** Python with the `data` folder and a booted cluster, which is kept for the next visit if it is new. */
async function prepare(files: string, data: Snapshot['files'], student: string, from?: Snapshot): Promise<Python> {
  let percent = -1;
  const loaded = (share: number) => {
    if (percent !== (percent = Math.floor(share * 100))) tellState(share < 1 ? { phase: 'loading', share } : { phase: 'starting' });
  };
  const started = await startPython(files, {
    loaded,
    retrying: (problem) => tell({ kind: 'missing', problem }),
    blocked: (isBlocked) => tell({ kind: 'blocked', isBlocked }),
  }, from);
  writeFiles(started.python.FS, data);
  const hasBooted = !student && started.python.pyimport(SERVER).boot_ahead(started.settings, folderOf(student));
  if (snapshots && (hasBooted || !from)) void snapshots.replace(started.snapshot());
  return started;
}

async function start(files: string, storage: string | null, student: string): Promise<void> {
  tellState({ phase: 'loading', share: 0 }); // the page waits for a first answer
  const last = storage === null ? null : await lastVisit(storage, student);
  if (storage !== null && last) snapshots = new KeptSnapshot(storage, files);
  const [data, snapshot] = [last?.files ?? [], await snapshots?.take()];
  const startAnew = (error: unknown) => (error instanceof DownloadError ? Promise.reject(error) : void console.warn('Python starts anew.', error));
  const restored = snapshot && (await prepare(files, data, student, snapshot).catch(startAnew));
  const { python, settings, fetchRest } = restored ?? (await prepare(files, data, student));
  const made = python.pyimport(SERVER).BrowserServer(settings, folderOf(student), {
    restoring: (share: number) => tellState({ phase: 'restoring', share }),
    reply: (id: string, status: number, headers: string, body: PyProxy) => tell({ kind: 'reply', id, status, headers: JSON.parse(headers), body: body.toJs() }),
    text: (id: string, text: string) => tell({ kind: 'text', id, text }),
    closed: (id: string, code: number, reason: string) => tell({ kind: 'closed', id, code, reason }),
  }, student) as BrowserServer;
  await made.start();
  server = made;
  if (storage !== null) desk = new BroadcastChannel(channelName(storage));
  if (desk) desk.onmessage = ({ data }: MessageEvent<ToWorker>) => take(data);
  tellState({ phase: 'live' });
  early.splice(0).forEach(take);
  fetchRest();
  void snapshots?.confirm();
  if (last) await keepSaving(last.kept, made);
}

onmessage = ({ data }: MessageEvent<ToWorker>) => take(data);
// Python reports its own errors. One that arrives here, such as a lack of memory, has ended it.
addEventListener('error', (event) => fail(event.error ?? event.message));
