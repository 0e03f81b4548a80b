/** The presenter's window of a saved lesson is the same file. It asks the window that has opened it, by messages: files have no common origin. */
import type { ServerFrame } from '../../wire';
import type { Answer } from '../contents';
import type { Player } from './file';

type ToLesson = 'watch' | { address: string; body: unknown };

/** In the lesson's window. */
export function serveDesk(player: Player): void {
  let stop = () => {};
  addEventListener('message', async ({ source, data, ports: [port] }: MessageEvent<ToLesson>) => {
    if (!port || (source as Window | null)?.opener !== window) return;
    if (data !== 'watch') return port.postMessage(await player.answer(data.address, data.body));
    stop();
    stop = player.watch((frame) => frame.type === 'lesson' && port.postMessage(frame));
  });
}

function ask<T>(message: ToLesson, take: (reply: T) => void): MessagePort {
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = ({ data }: MessageEvent<T>) => take(data);
  (opener as Window | null)?.postMessage(message, '*', [port2]);
  return port1;
}

/** In the presenter's window. */
export const deskPlayer: Player = {
  watch(send) {
    const port = ask<ServerFrame>('watch', send);
    return () => port.close();
  },
  answer: (address, body) => new Promise((resolve) => ask<Answer | undefined>({ address, body }, resolve)),
};
