/** Marks the boxes that differ from the previous step of a scene. */
import type { Box } from '../wire';

export const lookOf = ({ id, title, state, tone, lines, chips, missing }: Box): string => JSON.stringify([id, title, state, tone, lines.map(({ text }) => text), chips.map((chip) => chip.tone), missing]);

class Changes {
  /** The boxes on the screen. */
  readonly shown = new Set<() => Box>();
  private before = $state.raw<readonly Box[]>([]);
  private readonly looks = $derived(new Set(this.before.map(lookOf)));

  /** A step begins. Without `samePicture` nothing is marked. */
  step(samePicture: boolean): void {
    this.before = samePicture ? [...this.shown].map((box) => box()) : [];
  }

  has(box: Box): boolean {
    return this.looks.size > 0 && !box.faint && !this.looks.has(lookOf(box));
  }
}

export const changes = new Changes();
