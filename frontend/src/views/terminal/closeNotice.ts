/** When a terminal says why its connection has ended. */
import { route } from '../../state/route.svelte';
import { withParticles } from '../../text/particles';
import { exercise } from '../../state/exercise.svelte';

/** Longer than the page takes to reconnect and to open its exercise again. */
const HELD_MS = 6000;

export class CloseNotice {
  /** Since the last prompt: each attempt to reconnect may end in the same way. */
  private said: string[] = [];
  private held = '';
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly write: (text: string) => void) {}

  say(text: string): void {
    if (this.said.includes(text)) return;
    this.said.push(text);
    this.write(text);
  }

  /** An exercise changes its branch without the student's doing, so there the server's reason is said only if it lasts. */
  sayReason(reason: string): void {
    this.held = withParticles(reason);
    if (!exercise.moving && !exercise.record && route.view !== 'exercise') this.say(this.held);
    else if (this.timer === undefined) this.hold();
  }

  /** The terminal has a prompt again, or goes to another branch. */
  clear(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    this.said = [];
  }

  private hold(): void {
    this.timer = setTimeout(() => {
      this.timer = undefined;
      if (exercise.moving) this.hold();
      else this.say(this.held);
    }, HELD_MS);
  }
}
