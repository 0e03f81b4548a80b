/** Whether the terminal below the stage is open, and its height in rem. This file is part of the first bundle; the terminal itself
 * is loaded when it is first opened. */

const KEY = 'orrery-drawer';
const LEAST = 9;
const USUAL = 16;
const MOST = 40;

function kept(): number {
  try {
    const height = Number(localStorage.getItem(KEY));
    return height >= LEAST && height <= MOST ? height : USUAL;
  } catch {
    return USUAL;
  }
}

class Drawer {
  private isOpen = $state(false);
  /** Keys that were pressed while the terminal was on its way. */
  typed = '';
  /** Lines that the terminal runs as soon as it is there. */
  waiting = $state.raw<readonly string[]>([]);
  height = $state(kept());
  readonly least = LEAST;
  readonly most = MOST;

  get open(): boolean {
    return this.isOpen;
  }

  set open(is: boolean) {
    [this.isOpen, this.typed] = [is, ''];
  }

  resize(height: number): void {
    this.height = Math.min(MOST, Math.max(LEAST, height));
    try {
      localStorage.setItem(KEY, this.height.toFixed(2));
    } catch {
      // Without browser storage, the height is lost on reload.
    }
  }
}

export const drawer = new Drawer();
