/** Areas of the stage with text, in stage units, that labels must not cover. */
import { type Box, type StageLayout, TITLE } from './layout';
import type { PodPlace } from './pods';

export function labelObstacles(layout: StageLayout, pods: readonly PodPlace[]): Box[] {
  const boxes: Box[] = [];
  for (const host of layout.hosts) {
    const { x, y, w, h, k, look } = host;
    if (look === 'tile') boxes.push({ x, y, w, h });
    else if (look === 'worker') boxes.push({ x, y, w, h: 112 * k }, { x, y: y + h - 12 * k, w, h: 24 * k }); // the lower edge names the zone
    else if (look === 'control-plane' || look === 'etcd') boxes.push({ x, y, w, h: TITLE });
  }
  for (const box of layout.components.values()) if (!box.inTile) boxes.push(box);
  for (const pod of pods) boxes.push(pod);
  for (const { x, y } of layout.captions) boxes.push({ x, y, w: 120, h: 24 });
  if (layout.legend) boxes.push(layout.legend);
  return boxes;
}
