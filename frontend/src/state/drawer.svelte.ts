/** Whether the terminal below the stage is open, and its height in rem. This file is part of the first bundle; the terminal itself
 * is loaded when it is first opened. */
import { settings } from '../settings/settings.svelte';

const KEY = 'orrery-drawer';
const LEAST = 9;
const USUAL = 16;
const MOST = 40;
/** The height of the smallest map and its narration. Until somebody resizes the terminal, it leaves them this room. */
const ABOVE = 33;

function kept(): number | undefined {
  try {
    const height = Number(localStorage.getItem(KEY));
    return height >= LEAST && height <= MOST ? height : undefined;
  } catch {
    return undefined;
  }
}

class Drawer {
  private isOpen = $state(false);
  /** Keys that were pressed while the terminal was on its way. */
  typed = '';
  /** Lines that the terminal runs as soon as it is there. */
  waiting = $state.raw<readonly string[]>([]);
  private chosen = $state(kept());
  readonly least = LEAST;
  readonly most = MOST;

  get height(): number {
    return this.chosen ?? Math.min(USUAL, Math.max(LEAST, settings.height / settings.rem - ABOVE));
  }

  get open(): boolean {
    return this.isOpen;
  }

  set open(is: boolean) {
    [this.isOpen, this.typed] = [is, ''];
  }

  resize(height: number): void {
    this.chosen = Math.min(MOST, Math.max(LEAST, height));
    try {
      localStorage.setItem(KEY, this.height.toFixed(2));
    } catch {
      // Without browser storage, the height is lost on reload.
    }
  }
}

export const drawer = new Drawer();
