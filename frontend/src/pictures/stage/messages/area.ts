/**
 * The part of the stage that the canvas covers. Browsers copy the whole canvas in each frame, so it is only as large as
 * needed. It grows at once and shrinks in steps, so that it seldom changes.
 */
import type { Box } from '../layout';

const STEP = 64;
/** For how many frames the area may be twice as large as needed. */
const PATIENCE = 60;

export class Area {
  /** Pixels of the stage. */
  box: Box = { x: 0, y: 0, w: 0, h: 0 };
  private spareFrames = 0;

  /** Covers the required part of the stage; returns whether the area has changed. */
  cover(wanted: Bounds, stage: { w: number; h: number }): boolean {
    const next = wanted.within(stage, STEP);
    const { box } = this;
    if (next.w === 0) return false;
    if (next.x >= box.x && next.y >= box.y && next.x + next.w <= box.x + box.w && next.y + next.h <= box.y + box.h) {
      this.spareFrames = 2 * next.w * next.h < box.w * box.h ? this.spareFrames + 1 : 0;
      if (this.spareFrames < PATIENCE) return false;
      this.box = next;
    } else {
      this.box = new Bounds().add(box, 0).add(next, 0).within(stage, 1);
    }
    this.spareFrames = 0;
    return true;
  }
}

/** Extends the area by a box. */
export class Bounds {
  private left = Infinity;
  private top = Infinity;
  private right = -Infinity;
  private bottom = -Infinity;

  add({ x, y, w, h }: Box, margin: number): this {
    if (w <= 0 && h <= 0) return this;
    this.left = Math.min(this.left, x - margin);
    this.top = Math.min(this.top, y - margin);
    this.right = Math.max(this.right, x + w + margin);
    this.bottom = Math.max(this.bottom, y + h + margin);
    return this;
  }

  get box(): Box {
    const { left, top, right, bottom } = this;
    return right >= left ? { x: left, y: top, w: right - left, h: bottom - top } : { x: 0, y: 0, w: 0, h: 0 };
  }

  /** The part on the stage, rounded to whole steps. */
  within({ w, h }: { w: number; h: number }, step: number): Box {
    const x = Math.max(0, Math.floor(this.left / step) * step);
    const y = Math.max(0, Math.floor(this.top / step) * step);
    const right = Math.min(Math.ceil(w), Math.ceil(this.right / step) * step);
    const bottom = Math.min(Math.ceil(h), Math.ceil(this.bottom / step) * step);
    return right > x && bottom > y ? { x, y, w: right - x, h: bottom - y } : { x: 0, y: 0, w: 0, h: 0 };
  }
}
