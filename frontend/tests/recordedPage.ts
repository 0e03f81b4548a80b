/** Mounts the whole page on a recording of a server (tests/frontend/page_recording.py). */
/// <reference types="node" />
import { readFileSync } from 'node:fs';
import { env } from 'node:process';
import { onTestFinished, vi } from 'vitest';

interface PageRecording {
  frames: string[];
  answers: Record<string, object>;
}

const TICK_MS = 50;
const MOST_TICKS = 2000;

function readRecording(): PageRecording {
  const path = env.ORRERY_PAGE_RECORDING;
  if (!path) throw new Error('These tests need a recording: run `make test-integration TESTS=tests/frontend`.');
  return JSON.parse(readFileSync(path, 'utf8')) as PageRecording;
}

export const recording = readRecording();

/** A connection that plays all recorded frames as soon as the page has said hello. */
class RecordedSocket {
  readonly readyState = 1;
  onopen?: () => void;
  onmessage?: (event: { data: string }) => void;

  constructor() {
    queueMicrotask(() => this.onopen?.());
  }

  send(text: string): void {
    if ((JSON.parse(text) as { type: string }).type !== 'hello') return;
    queueMicrotask(() => recording.frames.forEach((data) => this.onmessage?.({ data })));
  }

  close(): void {
    this.onmessage = undefined;
  }
}

/** In place of a canvas's context: every method and property is this again. */
const blindPen: object = new Proxy(() => blindPen, {
  get: (_, name) => (name === Symbol.toPrimitive ? () => 0 : blindPen),
  set: () => true,
});

/** Everything is as large as the window, and canvases stay empty. */
function replaceLayoutAndPainting(): void {
  vi.spyOn(HTMLElement.prototype, 'clientWidth', 'get').mockReturnValue(innerWidth);
  vi.spyOn(HTMLElement.prototype, 'clientHeight', 'get').mockReturnValue(innerHeight);
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(blindPen as never);
  vi.spyOn(OffscreenCanvas.prototype, 'getContext').mockReturnValue(blindPen as never);
  vi.stubGlobal('Path2D', Object);
  vi.spyOn(Animation.prototype, 'cancel').mockReturnValue(); // unlike a browser's, it would leave a rejection unhandled
}

/** Opens the page at a route, and waits until it shows the recording's end. `answers` replace recorded ones. */
export async function openPage(route: string, answers: PageRecording['answers'] = {}): Promise<void> {
  const known = { ...recording.answers, ...answers };
  vi.resetModules();
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', RecordedSocket);
  vi.stubGlobal('fetch', async (address: string) => {
    const answer = known[new URL(address, location.href).pathname];
    return Response.json(answer ?? { error: { message: `${address} is not recorded` } }, {
      status: answer ? 200 : 404,
    });
  });
  replaceLayoutAndPainting();
  localStorage.clear();
  history.replaceState(null, '', `/?lang=en#/${route}`);

  const { mount, unmount } = await import('svelte');
  const { settings } = await import('../src/settings/settings.svelte');
  const { store } = await import('../src/state/store.svelte');
  const { default: App } = await import('../src/app/App.svelte');
  settings.start();
  const page = mount(App, { target: document.body });
  onTestFinished(async () => {
    await unmount(page);
    vi.clearAllTimers();
  });
  await until(() => store.run && store.recording.live.endNs > 0);
  press('End');
  await until(() => store.ns >= store.recording.live.endNs);
}

/** Lets the page's time pass until the condition gives a true value, and returns that. */
export async function until<T>(reached: () => T): Promise<NonNullable<T>> {
  for (let tick = 0; tick < MOST_TICKS; tick++) {
    const found = reached();
    if (found) return found;
    await vi.dynamicImportSettled();
    await vi.advanceTimersByTimeAsync(TICK_MS);
  }
  throw new Error(`The page never reached ${reached.toString()}; it says: ${document.body.textContent}`);
}

export const parts = (testId: string): HTMLElement[] => [
  ...document.querySelectorAll<HTMLElement>(`[data-testid="${testId}"]`),
];

/** Waits for the first part with this test id. */
export const part = (testId: string): Promise<HTMLElement> => until(() => parts(testId)[0]);

export async function click(testId: string): Promise<void> {
  (await part(testId)).dispatchEvent(new MouseEvent('click', { bubbles: true }));
}

/** The text of all parts with this test id, with single spaces. */
export const shown = (testId: string): string =>
  parts(testId)
    .map((each) => each.textContent)
    .join(' ')
    .replaceAll(/\s+/g, ' ')
    .trim();

export function press(key: string, shiftKey = false): void {
  document.body.dispatchEvent(new KeyboardEvent('keydown', { key, shiftKey, bubbles: true }));
}
