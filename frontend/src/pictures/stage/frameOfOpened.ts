/** An opened card fills the stage except for a margin, in which its neighbours stay visible. */
import type { Box } from './layout';

const SIDE = 5;
const TOP = 3.25;
const BOTTOM = 2.5;

/** In pixels of the stage. */
export function frameOfOpened(stage: { w: number; h: number }, rem: number): Box {
  const side = Math.min(SIDE * rem, stage.w * (stage.w < stage.h ? 0.015 : 0.08));
  return { x: side, y: TOP * rem, w: stage.w - 2 * side, h: stage.h - (TOP + BOTTOM) * rem };
}
