import { describe, expect, it } from 'vitest';
import { Playback } from './playback';

const play = (playback: Playback, frames: number, ms = 16) => {
  for (let i = 0; i < frames; i += 1) playback.advance(ms);
};

describe('the playback clock', () => {
  it('plays each segment in its real time and stops at its end', () => {
    const playback = new Playback();
    playback.reset(1000);
    playback.push({ from_ns: 1000, to_ns: 3000, wall_ms: 100 });
    play(playback, 3);
    expect(playback.displayNs).toBeGreaterThan(1000);
    expect(playback.displayNs).toBeLessThan(3000);
    play(playback, 20);
    expect(playback.displayNs).toBe(3000);
  });

  it('never passes the latest batch and never runs backward', () => {
    const playback = new Playback();
    playback.reset(0);
    let last = 0;
    for (let i = 0; i < 200; i += 1) {
      if (i % 2 === 0) playback.push({ from_ns: (i / 2) * 10, to_ns: (i / 2 + 1) * 10, wall_ms: 33 });
      const now = playback.advance(16);
      expect(now).toBeGreaterThanOrEqual(last);
      expect(now).toBeLessThanOrEqual((Math.floor(i / 2) + 1) * 10);
      last = now;
    }
  });

  it('plays a part of the past and pauses at its end, even right before the present', () => {
    const playback = new Playback();
    playback.reset(1000);
    playback.walk = (ns, wallMs) => Math.min(1000, ns + wallMs);
    playback.scrubTo(500);
    playback.play(1, 999);
    play(playback, 100);
    expect([playback.displayNs, playback.live, playback.direction]).toEqual([999, false, 0]);
  });

  it('pauses for reading, skips nothing, and catches up afterwards', () => {
    const playback = new Playback();
    playback.reset(0);
    playback.patient = playback.held = true;
    for (let i = 0; i < 50; i += 1) playback.push({ from_ns: i * 100, to_ns: (i + 1) * 100, wall_ms: 100 });
    play(playback, 10);
    expect(playback.displayNs).toBe(0);
    playback.held = false;
    play(playback, 10);
    expect(playback.displayNs).toBeCloseTo(160, 0);
    playback.patient = false;
    play(playback, 1);
    expect(playback.displayNs).toBeGreaterThan(4700);
  });

  it('stays at most 60 ms behind a steady stream', () => {
    const playback = new Playback();
    playback.reset(0);
    for (let i = 0; i < 300; i += 1) {
      if (i % 2 === 0) playback.push({ from_ns: i, to_ns: i + 2, wall_ms: 32 });
      playback.advance(16);
      expect(playback.backlogMs).toBeLessThanOrEqual(60);
    }
  });

  it('moves evenly while the frames of the server become longer, and shows a click at once', () => {
    const playback = new Playback();
    playback.reset(0);
    const steps: number[] = [];
    let [sentMs, nowMs, frameMs] = [0, 0, 25];
    const send = () => {
      playback.push({ from_ns: sentMs, to_ns: nowMs, wall_ms: nowMs - sentMs });
      playback.expectEvery(frameMs);
      sentMs = nowMs;
    };
    for (; nowMs < 8000; nowMs += 1) {
      if (nowMs - sentMs >= frameMs) {
        frameMs = Math.min(125, 25 * (1 + Math.floor(nowMs / 1000)));
        send();
      }
      if (nowMs % 16 === 0) steps.push(-playback.displayNs + playback.advance(16));
    }
    const speeds = steps.slice(30).map((step) => step / 16);
    expect(Math.min(...speeds)).toBeGreaterThan(0.85);
    expect(Math.max(...speeds)).toBeLessThan(1.15);
    playback.expectEvery((frameMs = 25), true);
    send();
    play(playback, 4);
    expect(playback.displayNs).toBeGreaterThanOrEqual(nowMs);
  });

  it('jumps to the present if it is far behind', () => {
    const playback = new Playback();
    playback.reset(0);
    for (let i = 0; i < 400; i += 1) playback.push({ from_ns: i, to_ns: i + 1, wall_ms: 33 });
    playback.advance(16);
    expect(playback.backlogMs).toBeLessThan(200);
    expect(playback.displayNs).toBeGreaterThan(380);
  });

  it('stays at a past instant while the present continues', () => {
    const playback = new Playback();
    playback.reset(1000);
    playback.scrubTo(400);
    playback.push({ from_ns: 1000, to_ns: 2000, wall_ms: 50 });
    play(playback, 10);
    expect(playback.displayNs).toBe(400);
    expect(playback.presentNs).toBe(2000);
    playback.backToLive();
    expect(playback.displayNs).toBe(2000);
  });

  it('plays the remaining segments when the server pauses', () => {
    const playback = new Playback();
    playback.reset(0);
    playback.paused = true;
    playback.push({ from_ns: 0, to_ns: 100, wall_ms: 30 });
    play(playback, 2);
    expect(playback.displayNs).toBe(100);
  });
});

describe('playback of the past', () => {
  const walking = () => {
    const playback = new Playback();
    playback.walk = (ns, wallMs) => ns + wallMs * 10;
    playback.reset(10_000);
    playback.scrubTo(5_000);
    return playback;
  };

  it('goes forward and backward through the recording', () => {
    const playback = walking();
    playback.play(1);
    expect(playback.advance(16)).toBe(5_160);
    playback.play(-1);
    expect(playback.advance(32)).toBe(4_840);
    expect(playback.live).toBe(false);
  });

  it('becomes live when it reaches the present', () => {
    const playback = walking();
    playback.play(1);
    for (let i = 0; i < 40; i += 1) playback.advance(16);
    expect(playback.live).toBe(true);
    expect(playback.displayNs).toBe(10_000);
  });

  it('can start backward from the present', () => {
    const playback = walking();
    playback.backToLive();
    playback.play(-1);
    playback.advance(10);
    expect(playback.displayNs).toBe(9_900);
  });
});
