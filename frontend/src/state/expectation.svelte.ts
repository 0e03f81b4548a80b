/** What to expect after the latest fault, cordon or drain on this page. The narrating line tells it, with a button to undo it. */
interface Expected {
  /** Asked again and again: another fault can change what is to be expected. */
  words: () => string;
  undo: (() => void) | undefined;
}

const STANDS_MS = 10_000;

class Expectation {
  current = $state.raw<Expected | null>(null);
  private timer: ReturnType<typeof setTimeout> | undefined;

  set(words: Expected['words'], undo?: () => void): void {
    clearTimeout(this.timer);
    this.current = { words, undo };
    this.timer = setTimeout(() => this.clear(), STANDS_MS);
  }

  clear(): void {
    this.current = null;
  }
}

export const expectation = new Expectation();
