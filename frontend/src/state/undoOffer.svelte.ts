/** For a while after a fault, a cordon or a drain on this page, a button offers to undo it. */
const STAYS_MS = 10_000;

class UndoOffer {
  current = $state.raw<(() => void) | null>(null);
  private timer: ReturnType<typeof setTimeout> | undefined;

  set(undo: () => void): void {
    clearTimeout(this.timer);
    this.current = undo;
    this.timer = setTimeout(() => this.clear(), STAYS_MS);
  }

  clear(): void {
    this.current = null;
  }
}

export const undoOffer = new UndoOffer();
