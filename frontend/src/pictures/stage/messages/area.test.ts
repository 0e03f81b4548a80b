import { describe, expect, it } from 'vitest';
import { Area, Bounds } from './area';

const stage = { w: 1000, h: 600 };
const around = (x: number, y: number, w: number, h: number) => new Bounds().add({ x, y, w, h }, 0);

describe('the part of the stage that the canvas covers', () => {
  it('covers the moving messages, rounded up to whole steps, and never exceeds the stage', () => {
    const area = new Area();
    expect(area.cover(around(100, 100, 50, 10), stage)).toBe(true);
    expect(area.box).toEqual({ x: 64, y: 64, w: 128, h: 64 });
    expect(area.cover(around(-500, -500, 5000, 5000), stage)).toBe(true);
    expect(area.box).toEqual({ x: 0, y: 0, ...stage });
  });

  it('grows at once and still covers its previous area', () => {
    const area = new Area();
    area.cover(around(100, 100, 50, 10), stage);
    expect(area.cover(around(400, 100, 40, 10), stage)).toBe(true);
    expect(area.box).toEqual({ x: 64, y: 64, w: 384, h: 64 });
  });

  it('shrinks only after it has been much too large for many frames', () => {
    const area = new Area();
    area.cover(around(0, 0, 1000, 600), stage);
    const frames = [...Array(60).keys()].map(() => area.cover(around(100, 100, 50, 10), stage));
    expect(frames.indexOf(true)).toBe(59);
    expect(area.box).toEqual({ x: 64, y: 64, w: 128, h: 64 });
  });

  it('does not change while nothing moves', () => {
    const area = new Area();
    area.cover(around(100, 100, 50, 10), stage);
    expect(area.cover(new Bounds(), stage)).toBe(false);
  });
});
