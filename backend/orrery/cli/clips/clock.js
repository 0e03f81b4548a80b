// Runs before the page's own scripts. Timers, animation frames and CSS animations then move only in `advance`.
(() => {
  const realFrame = requestAnimationFrame.bind(window);
  const EPOCH_MS = Date.UTC(2026, 0, 1);
  const timers = new Map();
  const frames = new Map();
  const animations = new WeakSet();
  const reads = new Set();
  let nowMs = 0;
  let lastId = 0;
  let isInTimer = false;

  const nextTask = () =>
    new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => resolve(port1.close());
      port2.postMessage(null);
    });

  const scheduler = (repeats) => (callback, ms, ...values) => {
    // A timer that keeps setting itself must not stop the clock.
    const delayMs = Math.max(Number(ms) || 0, repeats || isInTimer ? 1 : 0);
    timers.set(++lastId, { id: lastId, atMs: nowMs + delayMs, delayMs, repeats, run: () => callback(...values) });
    return lastId;
  };
  window.setTimeout = scheduler(false);
  window.setInterval = scheduler(true);
  window.clearTimeout = window.clearInterval = (id) => void timers.delete(id);
  window.requestAnimationFrame = (callback) => (frames.set(++lastId, callback), lastId);
  window.cancelAnimationFrame = (id) => void frames.delete(id);
  performance.now = () => nowMs;
  Date.now = () => EPOCH_MS + Math.floor(nowMs);

  // A response is still being unpacked after the network has delivered it.
  for (const [owner, name] of [[window, 'fetch'], [Response.prototype, 'json'], [Response.prototype, 'text']]) {
    const original = owner[name];
    owner[name] = function (...values) {
      const read = original.apply(this, values).finally(() => reads.delete(read));
      reads.add(read);
      return read;
    };
  }

  async function call(callback) {
    try {
      callback(nowMs);
    } catch (error) {
      reportError(error);
    }
    await nextTask();
  }

  async function runTimers(untilMs) {
    isInTimer = true;
    for (;;) {
      const [timer] = [...timers.values()].filter(({ atMs }) => atMs <= untilMs).sort((a, b) => a.atMs - b.atMs);
      if (!timer) break;
      nowMs = timer.atMs;
      if (timer.repeats) timer.atMs += timer.delayMs;
      else timers.delete(timer.id);
      await call(timer.run);
    }
    [nowMs, isInTimer] = [untilMs, false];
  }

  // The camera has stopped the document's timeline, so an animation stays where it is put.
  function moveAnimations(ms) {
    for (const animation of document.getAnimations()) {
      if (animation.playState !== 'running') continue;
      const atMs = (animations.has(animation) ? animation.currentTime : 0) + ms;
      animations.add(animation);
      if (atMs >= animation.effect.getComputedTiming().endTime) animation.finish();
      else animation.currentTime = atMs;
    }
  }

  window.orreryClock = {
    async advance(ms) {
      dispatchEvent(new Event('wheel')); // without input, the page skips frames (`state/frames.ts`)
      moveAnimations(ms);
      await runTimers(nowMs + ms);
      for (const [id, callback] of [...frames]) if (frames.delete(id)) await call(callback);
      await runTimers(nowMs);
    },

    /** Waits for these modules, for responses and fonts, and until the page stops reacting to its own layout. */
    async settle(modules) {
      await Promise.allSettled(modules.map((address) => import(address)));
      let hasChanged = true;
      const observer = new MutationObserver(() => (hasChanged = true));
      observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
      for (let round = 0; (hasChanged && round < 10) || reads.size > 0 || document.fonts.status !== 'loaded'; round++) {
        await Promise.allSettled([...reads, document.fonts.ready]);
        hasChanged = false;
        await new Promise(realFrame);
        await nextTask();
      }
      observer.disconnect();
    },
  };
})();
