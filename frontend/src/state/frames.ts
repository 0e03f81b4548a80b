/** Between two frames while nothing travels, in milliseconds: ten a second are enough for the clock and for fading glows. */
export const CALM_MS = 90;
/** The same once the user has done nothing for `RESTS_AFTER_MS`: four a second. */
const RESTING_MS = 225;
const RESTS_AFTER_MS = 5000;
/** How long all frames are drawn after the user has done something. */
const AWAKE_MS = 500;
const INPUT = ['pointerdown', 'pointermove', 'wheel', 'keydown'] as const;

let usedAt = 0;

/** Whether the user has done nothing for a while. */
export const isResting = (): boolean => performance.now() - usedAt > RESTS_AFTER_MS;

/**
 * Calls back in each frame with the milliseconds since the last one, and then waits as long as `work` returns: without a
 * graphics processor each frame is expensive. After an input it does not wait.
 *
 * Unlike `requestAnimationFrame` it calls right after the browser has drawn a frame, so that the page prepares the next one
 * while other processes still composite this one.
 */
export function eachFrame(work: (wallMs: number) => number): () => void {
  let last = performance.now();
  let awakeUntil = -Infinity;
  usedAt = last;
  let waitMs = 0;
  let waiting = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let handle = 0;

  function request(): void {
    waiting = false;
    handle = requestAnimationFrame((now) => {
      timer = setTimeout(() => {
        const wallMs = now - last;
        last = now;
        // While something moves, no frame is missed because the work takes long.
        const moving = waitMs <= 0 || now < awakeUntil;
        if (moving) request();
        waitMs = 0;
        try {
          waitMs = work(wallMs);
          if (waitMs >= CALM_MS && isResting()) waitMs = Math.max(waitMs, RESTING_MS);
        } finally {
          waiting = !moving && waitMs > 0;
          if (waiting) timer = setTimeout(request, waitMs - (performance.now() - now));
          else if (!moving) request();
        }
      });
    });
  }

  function wake(event: Event): void {
    usedAt = performance.now();
    if (event.type === 'pointermove' && (event as PointerEvent).buttons === 0) return;
    awakeUntil = performance.now() + AWAKE_MS;
    if (!waiting) return;
    clearTimeout(timer);
    request();
  }

  for (const name of INPUT) addEventListener(name, wake, { capture: true, passive: true });
  request();
  return () => {
    for (const name of INPUT) removeEventListener(name, wake, { capture: true });
    cancelAnimationFrame(handle);
    clearTimeout(timer);
  };
}
