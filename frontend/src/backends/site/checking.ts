/** Answers the request for a check as a server would, from a worker of its own. The files stay in the browser. */
import type { FromCheck } from './checkWorker';
import script from './checkWorker.ts?worker&url';

/** `files`: the address of the site's files. */
export function checkInWorker(files: string, body: string): Response {
  const worker = new Worker(script, { type: 'module' });
  return new Response(
    new ReadableStream<Uint8Array>({
      start(stream) {
        const end = (failure?: string) => {
          worker.terminate();
          if (failure === undefined) stream.close();
          else stream.error(new Error(failure));
        };
        worker.onmessage = ({ data }: MessageEvent<FromCheck>) => {
          if ('line' in data) stream.enqueue(new TextEncoder().encode(data.line));
          else end('failure' in data ? data.failure : undefined);
        };
        worker.onerror = ({ message }) => end(message || 'Worker');
        worker.postMessage({ files, body });
      },
      cancel: () => worker.terminate(),
    }),
  );
}
