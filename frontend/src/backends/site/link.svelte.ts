/** The page's way to the server in its own worker, with the interfaces of `fetch` and `WebSocket`. */
import type { PageSocket } from '../../model/socket';
import type { DownloadProblem } from './downloads';
import { channelName, failedBy, type FromWorker, type SiteState, type ToWorker } from './messages';
import { playOpening } from './opening';
import { WorkerPort } from './workerPort';

const [OPEN, CLOSED] = [1, 3];
const LOST = 1006;
const NOTICED_MS = 1000;

class WorkerSocket implements PageSocket {
  readyState = OPEN;
  binaryType: BinaryType = 'arraybuffer';
  onopen: PageSocket['onopen'] = null;
  onmessage: PageSocket['onmessage'] = null;
  onclose: PageSocket['onclose'] = null;
  /** Ends the recording that plays in the place of the server's frames. */
  endOpening = () => {};

  constructor(
    private readonly id: string,
    private readonly post: (message: ToWorker) => void,
  ) {
    queueMicrotask(() => this.readyState === OPEN && this.onopen?.(new Event('open')));
  }

  send(text: string): void {
    this.post({ kind: 'send', id: this.id, text });
  }

  close(): void {
    this.readyState = CLOSED;
    this.endOpening();
    this.post({ kind: 'close', id: this.id });
  }

  take(text: string): void {
    if (this.readyState === OPEN) this.onmessage?.(new MessageEvent('message', { data: text }));
  }

  end(code: number, reason: string): void {
    this.readyState = CLOSED;
    this.endOpening();
    this.onclose?.(new CloseEvent('close', { code, reason }));
  }
}

export class SiteLink {
  state = $state.raw<SiteState>({ phase: 'waiting' });
  /** Why a download is being repeated. */
  missing = $state.raw<DownloadProblem | null>(null);
  /** The worker has been waiting for a download long enough to notice. */
  isBlocked = $state(false);
  /** Why the browser does not keep the run; '' if it does. */
  unsaved = $state('');
  /** Whether it was asked anything. */
  isAsked = $state(false);
  /** Whether the page has got the recording; only the main branch has one. */
  showsOpening = $state(false);
  /** In a frame of another page, the cluster starts with a click, and is not kept. */
  readonly isEmbedded = window.top !== window;
  private readonly storage = `orrery ${new URL('.', location.href).pathname}`;
  private readonly isDesk: boolean;
  private readonly student: Promise<string> | undefined;
  private readonly prefix: string;
  private readonly port: { postMessage(message: ToWorker): void; terminate?(): void };
  private readonly requests = new Map<string, (reply: Response | null) => void>();
  private readonly sockets = new Map<string, WorkerSocket>();
  private count = 0;
  private blockedTimer: ReturnType<typeof setTimeout> | undefined;

  /** `files`: the address of the site's files. `isDesk`: the presenter's window uses the worker of the main one.
   * `student`: the person's id, if the page belongs to a class's server. */
  constructor(
    readonly files: string,
    { isDesk = false, student }: { isDesk?: boolean; student?: Promise<string> },
  ) {
    [this.isDesk, this.student] = [isDesk, student];
    const port = isDesk ? new BroadcastChannel(channelName(this.storage)) : new WorkerPort((message) => this.take(message), (error) => this.change(failedBy(error)));
    if (port instanceof BroadcastChannel) port.onmessage = ({ data }: MessageEvent<FromWorker>) => this.take(data);
    [this.port, this.prefix] = [port, isDesk ? `desk ${Date.now()} ` : ''];
    if (isDesk) this.state = { phase: 'live' };
    // Safari would freeze the worker of a page that was left, and with it the database for the next visit.
    addEventListener('pagehide', () => (isDesk ? this.sockets.forEach((socket) => socket.close()) : this.port.terminate?.()));
    addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
  }

  get isOfClass(): boolean {
    return this.student !== undefined;
  }

  get hasEnded(): boolean {
    return this.state.phase === 'failed' || this.state.phase === 'elsewhere';
  }

  /** Python is fetched when something needs it, or after a lesson's first picture. */
  wake(): void {
    if (!this.isEmbedded) this.start();
  }

  start(): void {
    if (this.state.phase !== 'waiting') return;
    this.state = { phase: 'loading', share: 0 };
    const begin = (student: string) => this.port.postMessage({ kind: 'start', files: this.files, storage: this.isEmbedded ? null : this.storage, student });
    if (!this.student) begin('');
    this.student?.then(begin, (error: unknown) => this.change(failedBy(error)));
  }

  /** `download`: the one that is given up. */
  stop(download?: DownloadProblem): void {
    this.port.terminate?.();
    this.change({ phase: 'failed', reason: '', ...(download && { download }) });
  }

  fetch(address: string, { method = 'GET', body = '' }: { method?: string; body?: string }): Promise<Response> {
    const id = this.newId();
    queueMicrotask(() => (this.isAsked = true));
    this.wake();
    return new Promise((resolve, reject) => {
      if (this.hasEnded) return reject(new Error());
      this.requests.set(id, (reply) => (reply ? resolve(reply) : reject(new Error())));
      this.port.postMessage({ kind: 'request', id, method, address, body });
    });
  }

  /** `opens`: it gets a recording until the cluster is live. */
  socket(address: string, opens: boolean): PageSocket {
    const id = this.newId();
    const socket = new WorkerSocket(id, (message) => this.port.postMessage(message));
    this.sockets.set(id, socket);
    this.port.postMessage({ kind: 'open', id, address });
    if (opens && this.state.phase !== 'live') {
      const show = (text: string) => {
        this.showsOpening = true;
        socket.take(text);
      };
      socket.endOpening = playOpening(`${this.files}opening.json`, show, () => this.state.phase !== 'waiting' && !this.hasEnded);
    }
    return socket;
  }

  private newId(): string {
    return `${this.prefix}${(this.count += 1)}`;
  }

  private take(message: FromWorker): void {
    if (message.kind === 'state') this.change(message.state);
    else if (message.kind === 'missing') this.missing = message.problem;
    else if (message.kind === 'blocked') this.block(message.isBlocked);
    else if (message.kind === 'unsaved') this.unsaved = message.reason;
    else if (message.kind === 'reply') {
      this.requests.get(message.id)?.(new Response(message.body.length > 0 ? message.body : null, { status: message.status, headers: message.headers }));
      this.requests.delete(message.id);
    } else if (message.kind === 'text') {
      this.sockets.get(message.id)?.endOpening();
      this.sockets.get(message.id)?.take(message.text);
    } else {
      this.sockets.get(message.id)?.end(message.code, message.reason);
      this.sockets.delete(message.id);
    }
  }

  private block(isBlocked: boolean): void {
    clearTimeout(this.blockedTimer);
    this.isBlocked = false;
    if (isBlocked) this.blockedTimer = setTimeout(() => (this.isBlocked = true), NOTICED_MS);
  }

  /** For the presenter's window, every change means that another worker has begun. */
  private change(state: SiteState): void {
    if (!this.isDesk) this.state = state;
    if (this.isDesk || this.hasEnded) {
      this.requests.forEach((answer) => answer(null));
      this.requests.clear();
    }
    if (this.isDesk) {
      this.sockets.forEach((socket) => socket.end(LOST, ''));
      this.sockets.clear();
    } else if (state.phase === 'live' && !this.isEmbedded && !this.student) {
      // Only a secure page has it. Without it the site works too, but not offline.
      void navigator.serviceWorker?.register('./service-worker.js').catch(() => undefined);
    }
  }
}
