/** Splits a run's recording into one part for each caption of its scenes. Pure functions. */
import type { Version } from '../model/timeline';
import type { SceneRecord } from '../wire';

/** One caption: the scene's last record while it was shown, and its time span. */
export interface Passage {
  record: SceneRecord;
  fromNs: number;
  /** When it ends; Infinity while it lasts. */
  toNs: number;
}

/** `versions`: of the scene's record, oldest first. */
export function passagesOf(versions: readonly Version[]): Passage[] {
  const found: Passage[] = [];
  let open: Passage | undefined;
  for (const { t, record } of versions) {
    const scene = record?.type === 'scene' && record.state === 'playing' && record.say ? record : undefined;
    if (open && scene?.scene === open.record.scene && scene.step === open.record.step) open.record = scene;
    else {
      if (open) open.toNs = t;
      open = scene && { record: scene, fromNs: t, toNs: Infinity };
      if (open) found.push(open);
    }
  }
  return found;
}

export const lastInstant = ({ fromNs, toNs }: Passage): number => Math.max(fromNs, toNs - 1);
