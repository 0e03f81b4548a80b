import { buf } from 'crc-32';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { downloadNow } from './blockingDownload';
import { asBytes, DownloadError, Downloads, STALL_S, type DownloadProblem, type Reader } from './downloads';
import { knownFile } from './knownFile';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => (vi.useRealTimers(), vi.unstubAllGlobals(), vi.restoreAllMocks()));

type Answer = () => Response | Promise<Response>;
const SIZE = 8;
const piece = (length: number) => new Uint8Array(length).fill(7);
const known = (bytes: Uint8Array) => knownFile({ size: bytes.length, crc: buf(bytes) >>> 0 });
const utf8 = (text: string) => new TextEncoder().encode(text);
const FILE = known(piece(SIZE));
const whole: Answer = () => new Response(piece(SIZE));
const typed = (text: string, type: string): Answer => () => new Response(text, { headers: { 'content-type': type } });
const half = (then: (stream: ReadableStreamDefaultController) => unknown): Answer => () =>
  new Response(new ReadableStream({ start: (stream) => (stream.enqueue(piece(SIZE / 2)), void setTimeout(() => then(stream), 100)) }));

/** Each request gets the next answer; the last one stays. */
function host(...answers: Answer[]): RequestInit[] {
  const asked: RequestInit[] = [];
  vi.stubGlobal('fetch', async (_: string, options: RequestInit) => answers[Math.min(asked.push(options), answers.length) - 1]!());
  return asked;
}

async function outcome<T>(download: Promise<T>): Promise<unknown> {
  const settled = download.catch((error: unknown) => (error instanceof DownloadError ? error.problem : error));
  await vi.advanceTimersByTimeAsync(600_000);
  expect(vi.getTimerCount()).toBe(0);
  return settled;
}

const FAULTS: [string, Answer, Partial<DownloadProblem>][] = [
  ['no network', () => Promise.reject(new TypeError()), { cause: 'unreachable' }],
  ['an error of the host', () => new Response('', { status: 503 }), { cause: 'status', detail: '503' }],
  ['a broken connection', half((stream) => stream.error(new TypeError())), { cause: 'broken' }],
  ['no answer', () => new Promise(() => {}), { cause: 'stalled' }],
  ['a stall in the middle', half(() => {}), { cause: 'stalled' }],
  ['half a file', half((stream) => stream.close()), { cause: 'damaged' }],
  ['other bytes of the same length', () => new Response(new Uint8Array(SIZE)), { cause: 'damaged' }],
  ['a login page', typed('<html>Log in', 'text/html; charset=utf-8'), { cause: 'page' }],
];

it("computes the checksum that Python's zlib gives, also in pieces", () => {
  expect(knownFile({ size: 9, crc: 0xcbf43926 }).matches([utf8('1234'), utf8('56789')])).toBe(true);
});

describe.each(FAULTS)('a download with %s', (_, fault, problem) => {
  it('ends with the cause after four tries, and leaves no request open', async () => {
    const asked = host(fault);
    expect(await outcome(new Downloads().get('files/a.wasm', asBytes, FILE))).toMatchObject({ file: 'a.wasm', isFinal: true, ...problem });
    expect(asked.map(({ signal }) => signal!.aborted)).toEqual([true, true, true, true]);
  });

  it('is repeated without the cache, and says so meanwhile', async () => {
    const [asked, told] = [host(fault, whole), vi.fn()];
    expect(await outcome(new Downloads(undefined, told).get('a.wasm', asBytes, FILE))).toEqual(piece(SIZE));
    expect(asked.map(({ cache }) => cache)).toEqual(['default', 'reload']);
    expect(told.mock.calls).toMatchObject([[{ isFinal: false, ...problem }], [null]]);
  });
});

it('counts all files in the progress, and a repeated one only once', async () => {
  const shares: number[] = [];
  host(half((stream) => stream.error(new TypeError())), () => new Response(piece(3 * SIZE)), whole);
  const downloads = new Downloads((share) => share !== shares.at(-1) && shares.push(share));
  await outcome(Promise.all([downloads.get('a.wasm', asBytes, FILE), downloads.get('b.pack', asBytes, known(piece(3 * SIZE)))]));
  expect(shares.slice(-3)).toEqual([0.875, 0.75, 1]);
});

it('waits on a slow network, also for a file whose turn has not come', async () => {
  const gapMs = (STALL_S - 2) * 1000;
  const later = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));
  let left = SIZE;
  const dripping = new ReadableStream({ pull: (stream) => later(gapMs).then(() => (left-- ? stream.enqueue(piece(1)) : stream.close())) });
  const asked = host(() => new Response(dripping), () => later(SIZE * gapMs).then(whole));
  const downloads = new Downloads();
  expect(await outcome(Promise.all(['a', 'b'].map((name) => downloads.get(name, asBytes, FILE))))).toEqual([piece(SIZE), piece(SIZE)]);
  expect(asked).toHaveLength(2);
});

describe('a text file', () => {
  const asJson: Reader<unknown> = (response) => response.json();

  it('may have been reformatted by the host', async () => {
    host(typed('[1]', 'application/json'));
    expect(await outcome(new Downloads().get('a.json', asJson, FILE))).toEqual([1]);
  });

  it.each([['a.json', '<html>', 'text/html', 'page'], ['a.json', '[1', 'application/json', 'damaged'], ['a.js', '1', 'text/plain', 'type']])(
    '%s is refused with %s as %s',
    async (name, text, type, cause) => {
      host(typed(text, type));
      expect(await outcome(new Downloads().get(name, asJson))).toMatchObject({ cause });
    },
  );

  it('is not fetched again if it is whole, and the browser cannot run it', async () => {
    const [asked, error] = [host(typed('new syntax', 'text/javascript')), new SyntaxError()];
    expect(await outcome(new Downloads().get('a.js', () => Promise.reject(error), known(utf8('new syntax'))))).toBe(error);
    expect(asked).toHaveLength(1);
  });

  it('ends also if its import stalls', async () => {
    host(typed('1', 'application/javascript'));
    expect(await outcome(new Downloads().get('a.js', () => new Promise(() => {}), known(utf8('1'))))).toMatchObject({ cause: 'stalled' });
  });
});

it('a pack that Python waits for has a time limit, and nothing else is taken for it', () => {
  const stall = new DOMException('', 'TimeoutError');
  const answers = [stall, stall, [200, piece(5), 'text/html'], [404, piece(0), ''], [200, new Uint8Array(SIZE), ''], [200, piece(SIZE), '']] as const;
  const tries: [boolean, number][] = [];
  vi.spyOn(Atomics, 'wait').mockReturnValue('timed-out');
  vi.stubGlobal('XMLHttpRequest', class {
    url = '';
    timeout = 0;
    open = (_: string, url: string) => (this.url = url);
    send() {
      const answer = answers[tries.push([this.url.includes('?'), this.timeout / 1000]) - 1]!;
      if (answer instanceof DOMException) throw answer;
      Object.assign(this, { status: answer[0], response: answer[1].buffer, getResponseHeader: () => answer[2] });
    }
  });
  const told: unknown[] = [];
  expect(downloadNow('a.pack', FILE, (problem) => told.push(problem && [problem.cause, problem.isFinal]))).toEqual(piece(SIZE));
  expect(told).toEqual([['stalled', false], ['stalled', false], ['page', false], ['status', true], ['damaged', true], null]);
  expect(tries).toEqual([[false, 20], [false, 40], [false, 80], [true, 80], [true, 80], [true, 80]]);
});
