/** The page's Web Worker. Its script is a download like the others, so messages wait until it runs. */
import { Downloads, type DownloadProblem } from './downloads';
import type { FromWorker, ToWorker } from './messages';
import script from './worker.ts?worker&url';

export class WorkerPort {
  private worker: Worker | undefined;
  /** Null once the worker has answered. */
  private early: ToWorker[] | null = [];
  private hasEnded = false;

  constructor(
    private readonly take: (message: FromWorker) => void,
    private readonly fail: (error: unknown) => void,
  ) {}

  postMessage(message: ToWorker): void {
    this.early?.push(message);
    this.worker?.postMessage(message);
    if (message.kind !== 'start') return;
    const retrying = (problem: DownloadProblem | null) => this.hasEnded || this.take({ kind: 'missing', problem });
    new Downloads(undefined, retrying).get(script, (_, __, signal) => this.run(signal)).catch((error: unknown) => this.hasEnded || this.fail(error));
  }

  terminate(): void {
    this.hasEnded = true;
    this.worker?.terminate();
  }

  private run(signal: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.hasEnded) return resolve();
      const worker = (this.worker = new Worker(script, { type: 'module' }));
      signal.onabort = () => worker.terminate();
      worker.onmessage = ({ data }: MessageEvent<FromWorker>) => {
        this.early = null;
        resolve();
        this.take(data);
      };
      // Without a message, the browser could not fetch the script.
      worker.onerror = ({ message }) => (message || !this.early ? (resolve(), this.fail(message || 'Worker')) : reject(new TypeError()));
      this.early?.forEach((message) => worker.postMessage(message));
    });
  }
}
