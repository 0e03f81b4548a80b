/** Sends one request at a time. If several more arrive meanwhile, only the last of them is sent. */

/** How long to wait for a newer value before sending, for example while an arrow key is held down. */
const PAUSE_MS = 200;

export type Send = () => Promise<unknown>;

export class Latest {
  private waiting: Send | null = null;
  private work: Promise<void> | null = null;

  constructor(private readonly pauseMs = PAUSE_MS) {}

  /** Resolves when everything is sent. */
  send(send: Send): Promise<void> {
    this.waiting = send;
    this.work ??= this.run().finally(() => (this.work = null));
    return this.work;
  }

  private async run(): Promise<void> {
    while (this.waiting) {
      let next: Send;
      do {
        next = this.waiting;
        await new Promise((resolve) => setTimeout(resolve, this.pauseMs));
      } while (next !== this.waiting);
      this.waiting = null;
      await next();
    }
  }
}
