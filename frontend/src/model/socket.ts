/** The websocket: resumes where it left off after a lost connection, and retries with growing delays. */
import type { Hello, PageVisibility, ServerFrame } from '../wire';

export type ConnectionState = 'connecting' | 'open' | 'lost';

/** What the page uses of a WebSocket. */
export interface PageSocket {
  readonly readyState: number;
  binaryType: BinaryType;
  onopen: ((event: Event) => void) | null;
  onmessage: ((event: MessageEvent) => void) | null;
  onclose: ((event: CloseEvent) => void) | null;
  send(text: string): void;
  close(): void;
}

export interface SocketHooks {
  hello: () => Hello;
  frame: (frame: ServerFrame) => void;
  state: (state: ConnectionState) => void;
}

const FIRST_DELAY_MS = 250;
const LAST_DELAY_MS = 4000;

function unpacked(data: ArrayBuffer): Promise<string> {
  // Not through a Blob, which would travel to the browser's main process and back.
  const packed = new ReadableStream<BufferSource>({
    start(stream) {
      stream.enqueue(data);
      stream.close();
    },
  });
  return new Response(packed.pipeThrough(new DecompressionStream('deflate'))).text();
}

export class FrameSocket {
  private socket: PageSocket | null = null;
  private timer: ReturnType<typeof setTimeout> | null = null;
  private delayMs = FIRST_DELAY_MS;
  private closed = false;
  private ready = false;
  private shown: Omit<PageVisibility, 'type'> = { seen: true, animates: false };

  constructor(
    private readonly hooks: SocketHooks,
    private readonly make: () => PageSocket,
  ) {}

  open(): void {
    this.closed = false;
    const socket = this.make();
    this.socket = socket;
    this.ready = false;
    socket.onopen = () => {
      socket.send(JSON.stringify(this.hooks.hello()));
      this.ready = true;
      if (!this.shown.seen || this.shown.animates) this.show(this.shown);
    };
    socket.binaryType = 'arraybuffer';
    const take = (text: string) => {
      if (socket !== this.socket) return;
      this.delayMs = FIRST_DELAY_MS;
      this.hooks.state('open');
      this.hooks.frame(JSON.parse(text) as ServerFrame);
    };
    // Frames keep their order, although unpacking takes a moment.
    let unpacking: Promise<void> | null = null;
    socket.onmessage = ({ data }: MessageEvent<string | ArrayBuffer>) => {
      if (typeof data === 'string' && !unpacking) {
        take(data);
        return;
      }
      const text = typeof data === 'string' ? data : unpacked(data);
      const last = (unpacking ?? Promise.resolve()).then(async () => {
        take(await text);
        if (unpacking === last) unpacking = null;
      });
      unpacking = last;
    };
    socket.onclose = () => {
      if (socket === this.socket) this.later();
    };
  }

  /** Reports whether the page is visible: a hidden page does not slow the clock down. */
  show(shown: Omit<PageVisibility, 'type'>): void {
    this.shown = shown;
    const frame: PageVisibility = { type: 'seen', ...shown };
    if (this.ready) this.socket?.send(JSON.stringify(frame));
  }

  /** Reconnects and starts over, after a gap in the sequence numbers. */
  restart(): void {
    const old = this.socket;
    this.socket = null;
    old?.close();
    this.open();
  }

  close(): void {
    this.closed = true;
    if (this.timer) clearTimeout(this.timer);
    const old = this.socket;
    this.socket = null;
    old?.close();
  }

  private later(): void {
    this.socket = null;
    this.ready = false;
    if (this.closed) return;
    this.hooks.state('lost');
    this.timer = setTimeout(() => this.open(), this.delayMs);
    this.delayMs = Math.min(LAST_DELAY_MS, this.delayMs * 2);
  }
}
