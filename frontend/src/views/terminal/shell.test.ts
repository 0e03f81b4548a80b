import { afterEach, expect, it, vi } from 'vitest';
import { currentBranch } from '../../state/currentBranch.svelte';
import { Shell } from './shell.svelte';

const open = vi.hoisted(() => vi.fn());
const written = vi.hoisted((): string[] => []);
vi.mock('@xterm/addon-fit', () => ({ FitAddon: class {} }));
vi.mock('@xterm/xterm', () => ({
  Terminal: class {
    cols = 80;
    element = { querySelector: vi.fn() };
    loadAddon = vi.fn();
    registerLinkProvider = vi.fn();
    onData = vi.fn();
    attachCustomKeyEventHandler = vi.fn();
    open = open;
    dispose = vi.fn();
    write = (text: string) => written.push(text);
  },
}));
vi.mock('../../actions/branches', () => ({}));
vi.mock('../../state/currentBranch.svelte', () => ({ currentBranch: { id: 'main' }, PREPARED: 'prepared' }));
vi.mock('../../state/route.svelte', () => ({ route: {} }));
vi.mock('../../state/exercise.svelte', () => ({ exercise: {} }));
vi.mock('../../backends/current', () => ({ backend: { socket: (path: string) => new WebSocket(path) } }));
vi.mock('../../settings/settings.svelte', () => ({ settings: { rem: 16, language: 'en' } }));
vi.mock('../../state/store.svelte', () => ({ store: {} }));
vi.mock('../../text/index.svelte', () => ({ t: (key: string) => key }));
vi.mock('./pointing', () => ({ pointer: vi.fn(), stopPointing: vi.fn() }));
vi.mock('./theme', () => ({ terminalTheme: () => ({}) }));

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('is not opened if it was closed while its font was loading', async () => {
  vi.stubGlobal('getComputedStyle', () => ({ getPropertyValue: () => '' }));
  vi.stubGlobal('document', { createElement: () => ({ remove: vi.fn() }), fonts: { load: async () => [] } });
  const [shell, append] = [new Shell(1), vi.fn()];
  const shown = shell.show({ append } as unknown as HTMLElement, false);
  shell.dispose();
  await shown;
  expect([open.mock.calls, append.mock.calls]).toEqual([[], []]);
});

it('says once why its connection has ended, until it has had a prompt again', async () => {
  const sockets: Socket[] = [];
  class Socket {
    onclose?: (event: { code: number; reason: string }) => void;
    onmessage?: (event: { data: string }) => void;
    constructor() {
      sockets.push(this);
    }
  }
  vi.useFakeTimers();
  vi.stubGlobal('WebSocket', Socket);
  vi.stubGlobal(
    'IntersectionObserver',
    class {
      observe = vi.fn();
    },
  );
  vi.stubGlobal('getComputedStyle', () => ({ getPropertyValue: () => '' }));
  vi.stubGlobal('document', { createElement: () => ({}), fonts: { load: async () => [] } });
  await new Shell(1).show({ querySelector: () => null, append: vi.fn() } as unknown as HTMLElement, false);
  const close = (reason: string) => {
    sockets.at(-1)!.onclose!({ code: 1013, reason });
    vi.runOnlyPendingTimers();
  };
  const times = (text: string) => written.filter((each) => each.includes(text)).length;

  ['', 'stopped', 'stopped', '', ''].forEach(close);
  expect([times('stopped'), times('terminal.lost'), sockets.length]).toEqual([1, 1, 6]);
  sockets.at(-1)!.onmessage!({ data: JSON.stringify({ type: 'prompt', kind: 'ready', text: '# ' }) });
  close('');
  expect(times('terminal.lost')).toBe(2);

  currentBranch.id = 'prepared';
  close('there is no branch');
  expect([times('no branch'), sockets.length], 'a lesson has gone on without its live cluster').toEqual([0, 7]);
});
