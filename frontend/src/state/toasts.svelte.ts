/** Short notes: the result of an action, or what to watch next. */

export interface Toast {
  id: number;
  text: string;
  tone: 'good' | 'bad' | 'watch';
}

const STANDS_MS = { good: 3500, bad: 9000, watch: 9000 };

class Toasts {
  items = $state.raw<readonly Toast[]>([]);
  private count = 0;

  say(text: string, bad = false): void {
    this.add({ text, tone: bad ? 'bad' : 'good' });
  }

  /** Something to know, which is neither a success nor an error. */
  watch(text: string): void {
    this.add({ text, tone: 'watch' });
  }

  dismiss(id: number): void {
    this.items = this.items.filter((toast) => toast.id !== id);
  }

  private add(made: Omit<Toast, 'id'>): void {
    const toast = { ...made, id: (this.count += 1) };
    this.items = [...this.items.filter(({ tone, text }) => tone !== 'bad' || text !== made.text).slice(-3), toast];
    setTimeout(() => this.dismiss(toast.id), STANDS_MS[toast.tone]);
  }
}

export const toasts = new Toasts();
