import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { until } from './until.fixture';
import type { ServerFrame } from '../wire';
import { type ConnectionState, FrameSocket } from './socket';

class FakeSocket {
  static made: FakeSocket[] = [];
  sent: string[] = [];
  onopen: (() => void) | null = null;
  onmessage: ((event: { data: string }) => void) | null = null;
  onclose: (() => void) | null = null;
  constructor() {
    FakeSocket.made.push(this);
  }
  send(text: string): void {
    this.sent.push(text);
  }
  close(): void {
    this.onclose?.();
  }
}

const packed = (text: string) => new Response(new Blob([text]).stream().pipeThrough(new CompressionStream('deflate'))).arrayBuffer();

function connect() {
  const states: ConnectionState[] = [];
  const frames: ServerFrame[] = [];
  let seq: number | null = null;
  const socket = new FrameSocket(
    { hello: () => ({ type: 'hello', run: 'r', seq }), frame: (frame) => { frames.push(frame); if ('seq' in frame) seq = frame.seq; }, state: (s) => states.push(s) },
    () => new FakeSocket() as unknown as WebSocket,
  );
  socket.open();
  return { socket, states, frames };
}

describe('the websocket', () => {
  beforeEach(() => {
    vi.useFakeTimers();
    FakeSocket.made = [];
  });
  afterEach(() => vi.useRealTimers());

  it('sends the last sequence number when it reconnects', () => {
    const { states, frames } = connect();
    FakeSocket.made[0]!.onopen!();
    expect(JSON.parse(FakeSocket.made[0]!.sent[0]!)).toEqual({ type: 'hello', run: 'r', seq: null });
    FakeSocket.made[0]!.onmessage!({ data: JSON.stringify({ type: 'batch', seq: 7 }) });
    FakeSocket.made[0]!.onclose!();
    expect(states).toEqual(['open', 'lost']);
    vi.advanceTimersByTime(300);
    FakeSocket.made[1]!.onopen!();
    expect(JSON.parse(FakeSocket.made[1]!.sent[0]!)).toMatchObject({ seq: 7 });
    expect(frames).toHaveLength(1);
  });

  it('takes compressed frames in order', async () => {
    vi.useRealTimers();
    const { frames } = connect();
    const line = FakeSocket.made[0]!;
    line.onopen!();
    for (const seq of [1, 2, 3, 4]) {
      const text = JSON.stringify({ type: 'batch', seq });
      line.onmessage!({ data: seq % 2 ? ((await packed(text)) as unknown as string) : text });
    }
    await until(() => expect(frames).toHaveLength(4));
    expect(frames.map((frame) => 'seq' in frame && frame.seq)).toEqual([1, 2, 3, 4]);
    line.onmessage!({ data: JSON.stringify({ type: 'batch', seq: 5 }) });
    expect(frames).toHaveLength(5);
  });

  it('reports that the page is hidden, also on a new connection', () => {
    const { socket } = connect();
    socket.show({ seen: false, animates: false });
    const line = FakeSocket.made[0]!;
    expect(line.sent).toEqual([]);
    line.onopen!();
    expect(JSON.parse(line.sent[1]!)).toEqual({ type: 'seen', seen: false, animates: false });
    socket.show({ seen: true, animates: false });
    expect(JSON.parse(line.sent[2]!)).toEqual({ type: 'seen', seen: true, animates: false });
  });

  it('reconnects with growing delays', () => {
    connect();
    for (const wait of [250, 500, 1000, 2000, 4000, 4000]) {
      const before = FakeSocket.made.length;
      FakeSocket.made.at(-1)!.onclose!();
      vi.advanceTimersByTime(wait - 1);
      expect(FakeSocket.made).toHaveLength(before);
      vi.advanceTimersByTime(1);
      expect(FakeSocket.made).toHaveLength(before + 1);
    }
  });

  it('does not reconnect after it was closed on purpose', () => {
    const { socket } = connect();
    socket.close();
    vi.advanceTimersByTime(60_000);
    expect(FakeSocket.made).toHaveLength(1);
  });
});
