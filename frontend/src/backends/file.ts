/** The backend of a saved file: the data of the file that this page is. */
import type { PageSocket } from '../model/socket';
import { t } from '../text/index.svelte';
import type { ServerFrame } from '../wire';
import type { Backend, Sent } from './backend';

const [OPEN, CLOSED] = [1, 3];

export interface FileContents {
  /** `address`: below /api. Undefined: a file cannot do this, or does not have it. */
  answer(address: string, body: unknown): Response | undefined;
  begin(send: (frame: ServerFrame) => void): void;
}

export class SavedFile implements Backend {
  readonly keepsLesson = false;
  readonly isLive = false;
  /** They are read before the page is shown. */
  contents!: FileContents;

  constructor(readonly hasEnd: boolean) {}

  async fetch(path: string, { method = 'GET', body = 'null' }: Sent): Promise<Response> {
    const found = this.contents.answer(path.slice('/api'.length), JSON.parse(body));
    return (
      found ??
      new Response(
        JSON.stringify({ error: { message: t(method === 'GET' ? 'saved.missing' : 'saved.needsServer') } }),
        { status: 404 },
      )
    );
  }

  socket(): PageSocket {
    const socket = {
      readyState: OPEN,
      binaryType: 'arraybuffer',
      onopen: null,
      onmessage: null,
      onclose: null,
      send: () => undefined,
      close: () => void (socket.readyState = CLOSED),
    } as PageSocket & { readyState: number };
    queueMicrotask(() => {
      if (socket.readyState !== OPEN) return;
      socket.onopen?.(new Event('open'));
      this.contents.begin((frame) => socket.onmessage?.(new MessageEvent('message', { data: JSON.stringify(frame) })));
    });
    return socket;
  }

  runsHere(): boolean {
    return true;
  }
}
