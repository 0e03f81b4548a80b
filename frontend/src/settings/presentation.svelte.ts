/** The layout for presenting, the blank screen, and the list of keys. */

const RESTS_MS = 2500;
/** A browser leaves full screen within this time when a window opens. */
const WINDOW_MS = 3000;

/** After a touch, `:hover` stays where the finger was. */
const isInUse = () => document.querySelector('button:focus-visible') ?? (matchMedia('(hover: hover)').matches && document.querySelector('[data-stays]:hover'));

class Presentation {
  /** The screen is blank. */
  blank = $state(false);
  /** Only the picture and its caption are shown. */
  on = $state(false);
  help = $state(false);
  /** The pointer has moved lately. */
  private awake = $state(false);
  private timer: ReturnType<typeof setTimeout> | undefined;
  private fillsScreen = false;
  private expectsWindowUntil = 0;
  /** A new window has ended full screen. */
  private wasInterrupted = false;
  /** Full screen is entered and left in order: each change takes some frames. */
  private changes = Promise.resolve();

  /** While presenting, controls are there only while they are used. */
  get hasControls(): boolean {
    return !this.on || this.awake;
  }

  wake(): void {
    if (!this.on) return;
    this.awake = true;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => (isInUse() ? this.wake() : (this.awake = false)), RESTS_MS);
  }

  /** The clicker is used again. A button that keeps the focus would keep the controls on the screen. */
  rest(): void {
    if (!this.on) return;
    clearTimeout(this.timer);
    this.awake = false;
  }

  unblank(event: Event): void {
    this.blank = false;
    event.preventDefault();
  }

  set(on: boolean): void {
    if (on === this.on) return;
    this.on = on;
    this.awake = false;
    this.change();
  }

  expectWindow(): void {
    this.expectsWindowUntil = Date.now() + WINDOW_MS;
  }

  /** Full screen is allowed only right after a key or a click. */
  refill(): void {
    if (this.wasInterrupted) this.change();
  }

  /** Presenting ends when the person leaves full screen. The page's own exit is reported too, possibly after presenting has begun again. */
  fullscreenChanged(): void {
    if (!this.fillsScreen || document.fullscreenElement) return;
    this.fillsScreen = false;
    this.wasInterrupted = Date.now() < this.expectsWindowUntil;
    this.expectsWindowUntil = 0;
    if (!this.wasInterrupted) this.set(false);
  }

  private change(): void {
    this.wasInterrupted = false;
    this.changes = this.changes.then(() => this.fillScreen()).catch(() => undefined); // the bars are hidden even if the browser refuses
  }

  private async fillScreen(): Promise<void> {
    if (this.on === this.fillsScreen) return;
    this.fillsScreen = false;
    if (!this.on) return document.exitFullscreen();
    await document.documentElement.requestFullscreen();
    this.fillsScreen = true;
  }
}

export const presentation = new Presentation();
