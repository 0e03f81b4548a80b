/** Downloads that always end: with the whole file, or with the cause. */

export interface KnownFile {
  size: number;
  matches: (pieces: readonly Uint8Array[]) => boolean;
}

/** `detail`: the HTTP status, or the content type. `isFinal`: all tries have failed. */
export interface DownloadProblem {
  file: string;
  cause: 'unreachable' | 'status' | 'broken' | 'stalled' | 'damaged' | 'page' | 'type';
  detail: string;
  isFinal: boolean;
}

export class DownloadError extends Error {
  constructor(readonly problem: DownloadProblem) {
    super(`${problem.file}: ${problem.cause} ${problem.detail}`.trim());
  }
}

/** Gets the whole file, and the number of tries that have failed. `signal` tells when this try is given up. */
export type Reader<T> = (response: Response, failures: number, signal: AbortSignal) => Promise<T>;

/** Before each further try. */
export const PAUSES_MS = [1000, 2000, 4000];
export const STALL_S = 20;
/** A host may change their spaces and line ends. */
const TEXT = /\.(js|json)$/;

export const fileOf = (url: string): string => url.slice(url.lastIndexOf('/') + 1);
export const asBytes = async (response: Response): Promise<Uint8Array<ArrayBuffer>> => new Uint8Array(await response.arrayBuffer());

const failure = (url: string, cause: DownloadProblem['cause'], detail = '') => new DownloadError({ file: fileOf(url), cause, detail, isFinal: false });
const typeOf = (response: Response) => response.headers.get('content-type')?.split(';')[0] ?? '';

/** For an answer that is not the file. A network's login page and a host's start page come with status 200. */
export const causeOfWrong = (type: string): DownloadProblem['cause'] => (type.startsWith('text/html') ? 'page' : 'damaged');

export class Downloads {
  private readonly sized = new Map<string, { size: number; done: number }>();
  private readonly problems = new Map<string, DownloadProblem>();
  private pieces = 0;

  /** `progress` gets the share of the files of known size that has arrived. `retrying` gets why a download is repeated,
   * and null when none is any more. */
  constructor(
    private readonly progress: (share: number) => void = () => {},
    private readonly retrying: (problem: DownloadProblem | null) => void = () => {},
  ) {}

  /** Throws a DownloadError after the last try, and at once any other error of `read` with the right file. */
  async get<T>(url: string, read: Reader<T>, known?: KnownFile): Promise<T> {
    for (let failures = 0; ; failures++) {
      try {
        const result = await this.unlessStalled(url, (signal) => this.once(url, known, failures, signal, read));
        if (this.problems.delete(url)) this.retrying([...this.problems.values()].at(-1) ?? null);
        return result;
      } catch (error) {
        if (!(error instanceof DownloadError)) throw error;
        if (failures === PAUSES_MS.length) throw new DownloadError({ ...error.problem, isFinal: true });
        this.problems.set(url, error.problem);
        this.retrying(error.problem);
        await new Promise((resolve) => setTimeout(resolve, PAUSES_MS[failures]));
      }
    }
  }

  /** A download may wait for its turn, so it stalls only when no other gets data either. The seconds are counted and not
   * read from a clock, because Python blocks the thread and a phone suspends it. */
  private unlessStalled<T>(url: string, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    const controller = new AbortController();
    let [seen, idleS] = [this.pieces, 0];
    let timer: ReturnType<typeof setInterval>;
    return new Promise<T>((resolve, reject) => {
      timer = setInterval(() => {
        [seen, idleS] = [this.pieces, seen === this.pieces ? idleS + 1 : 0];
        if (idleS >= STALL_S) reject(failure(url, 'stalled'));
      }, 1000);
      work(controller.signal).then(resolve, reject);
    })
      .catch((error: unknown) => (controller.abort(), Promise.reject(error)))
      .finally(() => clearInterval(timer));
  }

  private async once<T>(url: string, known: KnownFile | undefined, failures: number, signal: AbortSignal, read: Reader<T>): Promise<T> {
    const count = (done: number) => known && this.count(url, known.size, done);
    count(0);
    // A cache may hold the wrong answer.
    const response = await fetch(url, { signal, cache: failures > 0 ? 'reload' : 'default' }).catch(() => Promise.reject(failure(url, 'unreachable')));
    if (!response.ok) throw failure(url, 'status', String(response.status));
    const [whole, type] = [response.clone(), typeOf(response)];
    const pieces = await this.piecesOf(response, count).catch(() => Promise.reject(failure(url, 'broken')));
    const isRight = known?.matches(pieces);
    if (url.endsWith('.js') && !/(java|ecma)script/.test(type)) throw failure(url, type === 'text/html' ? 'page' : 'type', type || '""');
    if (known && !isRight && !TEXT.test(url)) throw failure(url, causeOfWrong(type));
    count(Infinity);
    return read(whole, failures, signal).catch((error: unknown) => {
      // A script is fetched again when it is run, normally from the cache.
      if (error instanceof TypeError) throw failure(url, 'broken');
      throw isRight ? error : failure(url, causeOfWrong(type));
    });
  }

  private async piecesOf(response: Response, count: (done: number) => unknown): Promise<Uint8Array[]> {
    const reader = response.body?.getReader();
    const pieces: Uint8Array[] = [];
    for (let piece, size = 0; (piece = (await reader?.read())?.value); ) {
      this.pieces += 1;
      pieces.push(piece);
      count((size += piece.length));
    }
    return pieces;
  }

  private count(url: string, size: number, done: number): void {
    this.sized.set(url, { size, done: Math.min(size, done) });
    const sum = (key: 'size' | 'done') => [...this.sized.values()].reduce((all, each) => all + each[key], 0);
    this.progress(sum('done') / sum('size'));
  }
}
