/** The page's way to the data of its own file, with the interfaces of `fetch` and `WebSocket`. */
import type { PageSocket } from '../../model/socket';
import type { LocalServer } from '../../state/server';
import { t } from '../../text/index.svelte';
import type { AccessView, ServerFrame } from '../../wire';
import type { Answer } from '../contents';

const [OPEN, CLOSED] = [1, 3];
const ACCESS: AccessView = { is_class: false, role: 'presenter', person: '', name: '', refusal: '', address: '', student_id: '', needs_code: false, has_listed_name: false };

/** What plays a file. `address` is below /api; a request with a body changes something. */
export interface Player {
  /** Sends the frames that a page needs first, and all later ones. */
  watch(send: (frame: ServerFrame) => void): () => void;
  /** Undefined: a file cannot do this, or does not have it. */
  answer(address: string, body: unknown): Answer | undefined | Promise<Answer | undefined>;
}

export class SavedFile implements LocalServer {
  constructor(private readonly player: Player) {}

  async fetch(path: string, { method = 'GET', body = 'null' }: { method?: string; body?: string }): Promise<Response> {
    const address = path.slice('/api'.length);
    const missing: Answer = [404, { error: { message: t(method === 'GET' ? 'saved.missing' : 'saved.needsServer') } }];
    const [status, reply] = address === '/access' ? [200, ACCESS] : ((await this.player.answer(address, JSON.parse(body))) ?? missing);
    return new Response(JSON.stringify(reply ?? null), { status });
  }

  socket(): PageSocket {
    let stop = () => {};
    const socket = {
      readyState: OPEN, binaryType: 'arraybuffer', onopen: null, onmessage: null, onclose: null,
      send() {},
      close() {
        socket.readyState = CLOSED;
        stop();
      },
    } as PageSocket & { readyState: number };
    queueMicrotask(() => {
      if (socket.readyState !== OPEN) return;
      socket.onopen?.(new Event('open'));
      stop = this.player.watch((frame) => socket.onmessage?.(new MessageEvent('message', { data: JSON.stringify(frame) })));
    });
    return socket;
  }
}
