/** The backend of a saved file: the data of the file that this page is. */
import type { Backend, Sent } from '../../../backends/backend';
import type { PageSocket } from '../../../model/socket';
import type { Answer, Answers } from '../../../player/answers';
import { t } from '../../../text/index.svelte';
import type { AccessView } from '../../../wire';
import { bytesOf } from '../packing';
import type { RunPlayer } from './run';

const [OPEN, CLOSED] = [1, 3];
const ACCESS: AccessView = { is_class: false, role: 'presenter', person: '', name: '', refusal: '', address: '', student_id: '', needs_code: false, has_listed_name: false };

export class SavedFile implements Backend {
  readonly keepsLesson = false;

  /** `prepared`: the files of a lesson's steps in base64, by "KEY/NAME". `run`: null for a lesson. */
  constructor(
    private readonly answers: Answers,
    private readonly prepared: ReadonlyMap<string, string>,
    private readonly run: RunPlayer | null,
  ) {}

  async fetch(path: string, { method = 'GET', body = 'null' }: Sent): Promise<Response> {
    const address = path.slice('/api'.length);
    const file = this.prepared.get(address.slice('/prepared/'.length));
    if (file) return new Response(bytesOf(file));
    const missing: Answer = [404, { error: { message: t(method === 'GET' ? 'saved.missing' : 'saved.needsServer') } }];
    const found = this.run ? this.run.answer(address, JSON.parse(body)) : this.answers.answer(address, 0);
    const [status, reply] = address === '/access' ? [200, ACCESS] : (found ?? missing);
    return new Response(JSON.stringify(reply ?? null), { status });
  }

  socket(): PageSocket {
    const socket = { readyState: OPEN, binaryType: 'arraybuffer', onopen: null, onmessage: null, onclose: null, send() {}, close: () => void (socket.readyState = CLOSED) } as PageSocket & { readyState: number };
    queueMicrotask(() => {
      if (socket.readyState !== OPEN) return;
      socket.onopen?.(new Event('open'));
      this.run?.begin((frame) => socket.onmessage?.(new MessageEvent('message', { data: JSON.stringify(frame) })));
    });
    return socket;
  }

  runsHere(): boolean {
    return true;
  }
}
