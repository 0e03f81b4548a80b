// Looks at the page ten times a second, and notes what a class must never see.
() => {
  const film = (window.film = { frames: 0, steps: {}, faults: [] });
  // Things first glide from their places in the previous step.
  const ARRIVES_MS = 300;
  let [begunMs, isSettled] = [0, false];
  const isSeen = (element) => element.checkVisibility({ visibilityProperty: true }) && element.getBoundingClientRect().width > 0;
  let before = { step: '', places: new Map() };
  setInterval(() => requestAnimationFrame(() => {
    const strip = document.querySelector('[data-testid=scene][data-state]');
    const step = strip?.dataset.step;
    const fault = (what) => film.faults.push(`step ${Number(step ?? before.step) + 1}: ${what}`);
    if (!strip) return before.step && fault('no caption');
    const picture = document.querySelector('main .place');
    const seen = (selector) => [...picture.querySelectorAll(selector)].filter(isSeen);
    film.frames += 1;
    if (seen('[data-thing], [data-component], [data-testid=raft-view], td, li').length === 0) fault('an empty picture');
    (film.steps[step] ??= []).push([strip.querySelector('[data-testid=scene-say]').innerText, picture.dataset.prepared, location.hash.split('?')[0]]);
    const places = new Map(seen('[data-thing]').map((thing) => [thing.dataset.thing, thing.getBoundingClientRect()]));
    const hasMoved = ([id, { x, y }]) => before.places.has(id) && Math.hypot(x - before.places.get(id).x, y - before.places.get(id).y) > 3;
    if (step !== before.step) [begunMs, isSettled] = [performance.now(), false];
    const wasSettled = isSettled;
    isSettled ||= performance.now() - begunMs > ARRIVES_MS && !document.getAnimations().some(({ id }) => id === 'glide');
    if (isSettled && [...places.values()].some(({ left, right }) => left < 0 || right > innerWidth)) fault('a thing is cut off');
    if (wasSettled && document.fonts.status === 'loaded' && [...places].some(hasMoved)) (film.shifts ??= {})[step] = true;
    before = { step, places: document.fonts.status === 'loaded' ? places : new Map() };
  }), 100);
}
