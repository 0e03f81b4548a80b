// The one check for overprinted, clipped and overflowing text. It also counts the words, the small ones, and the controls.
// `within`: a selector, if only the words of a part count. `isAtHand`: the reader can scroll, and point at a shortened
// text; somebody in the back row cannot. `wholeWords`: a selector for the parts in which no word may be split.
(options) => {
  const { within = 'body', isAtHand = false, wholeWords = '.figure' } = options ?? {};
  const SMALL_PX = 16.9;
  const isShown = (element) => element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && !element.closest('.sr, .skip, .xterm');
  const overlap = (a, b) => [Math.min(a.right, b.right) - Math.max(a.left, b.left), Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top)];
  const scaleOf = (element) => {
    if (element instanceof SVGGraphicsElement) return Math.hypot(element.getScreenCTM().a, element.getScreenCTM().b);
    let block = element;
    while (block.offsetWidth < 60 && block.parentElement instanceof HTMLElement) block = block.parentElement;
    const scale = block.getBoundingClientRect().width / block.offsetWidth;
    return Math.abs(scale - 1) < 0.02 ? 1 : scale;
  };
  const common = (a, b) => new DOMRect(Math.max(a.left, b.left), Math.max(a.top, b.top), ...overlap(a, b).map((length) => Math.max(0, length)));
  const sticksOut = (rect, room) => [overlap(rect, room)[0] < rect.width - 2, overlap(rect, room)[1] < rect.height * 0.8];
  /** The part of a line that can be seen, and whether the rest is out of reach. */
  const seenOf = (line, element) => {
    let [rect, isCut] = [line, false];
    for (let at = element; at && rect.width > 2 && rect.height > 2; at = at.parentElement) {
      const style = getComputedStyle(at);
      const isWindow = at === document.documentElement;
      if (style.overflow === 'visible' && !isWindow) continue;
      const room = isWindow ? new DOMRect(0, 0, innerWidth, innerHeight) : at.getBoundingClientRect();
      const inReach = [/auto|scroll/.test(style.overflowX) || style.textOverflow === 'ellipsis', /auto|scroll/.test(style.overflowY) || style.webkitLineClamp !== 'none'];
      isCut ||= sticksOut(rect, room).some((is, axis) => is && !(isAtHand && inReach[axis]));
      rect = common(rect, room);
    }
    return { rect, isCut };
  };
  /** Lists scroll away below their heads. */
  const isPinned = (element) => !!element && (getComputedStyle(element).position === 'sticky' || isPinned(element.parentElement));
  /** The nearest element with a border all around. What is placed freely, such as a badge, may sit on an edge. */
  const boxOf = (element) => {
    for (let at = element; at instanceof HTMLElement; at = at.parentElement) {
      const style = getComputedStyle(at);
      if (!style.borderWidth.split(' ').includes('0px') || at.dataset.thing) return at;
      if (['absolute', 'fixed'].includes(style.position) && !at.matches('.cluster-map [data-host] > *')) return undefined;
    }
  };

  const problems = [];
  const texts = [];
  let [words, small] = [0, 0];
  const walker = document.createTreeWalker(document.querySelector(within), NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const [node, element] = [walker.currentNode, walker.currentNode.parentElement];
    const count = node.data.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
    if (count === 0 || !isShown(element)) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    // A line with an ellipsis has a second rectangle for its visible part.
    const lines = [...range.getClientRects()].filter(({ width, x, y }, at, all) => width > 0 && !(all[at - 1]?.x === x && all[at - 1].y === y));
    const [seen, text] = [lines.map((line) => seenOf(line, element)), node.data.trim().slice(0, 40)];
    const rects = seen.map(({ rect }) => rect).filter(({ width, height }) => width > 2 && height > 2);
    const isOutside = rects.length === 0;
    const isScrolledAway = isOutside && element.closest('[data-scrolls]') && !element.closest('[data-chosen=true]');
    if (!isScrolledAway && seen.some(({ isCut }) => isCut)) problems.push(`cut off: ${text}`);
    if (isOutside) continue;
    words += count;
    if (parseFloat(getComputedStyle(element).fontSize) * scaleOf(element) < SMALL_PX) small += count;
    for (const word of rects.length > 1 && element.closest(wholeWords) ? node.data.matchAll(/[\p{L}\p{N}]{2,}/gu) : []) {
      range.setStart(node, word.index);
      range.setEnd(node, word.index + word[0].length);
      if (new Set([...range.getClientRects()].filter(({ width }) => width > 0).map(({ top }) => Math.round(top))).size > 1) problems.push(`broken: ${word[0]}`);
    }
    for (const rect of rects) texts.push({ rect, text, element });
  }
  texts.forEach((one, index) => {
    for (const other of texts.slice(index + 1)) {
      const [wide, high] = overlap(one.rect, other.rect);
      if (wide > 2 && high > Math.max(4, 0.4 * Math.min(one.rect.height, other.rect.height)) && !(isAtHand && isPinned(one.element) !== isPinned(other.element))) problems.push(`covered: ${one.text} by ${other.text}`);
    }
  });
  const boxes = [...document.querySelectorAll('.fig-box')].filter(isShown).map((box) => ({ rect: box.getBoundingClientRect(), name: box.dataset.thing }));
  boxes.forEach((one, index) => {
    for (const other of boxes.slice(index + 1)) if (overlap(one.rect, other.rect).every((length) => length > 2)) problems.push(`covered: ${one.name} by ${other.name}`);
  });
  for (const { rect, text, element } of texts) {
    const own = boxOf(element)?.getBoundingClientRect();
    if (own && sticksOut(rect, own).some(Boolean)) problems.push(`leaves its box: ${text}`);
    const below = element.closest('.fig-label') && boxes.find((box) => overlap(rect, box.rect).every((length) => length > 2));
    if (below) problems.push(`covered: ${below.name} by ${text}`);
  }
  for (const path of document.querySelectorAll('g[data-arrow] > path')) {
    const ends = path.parentElement.dataset.arrow;
    for (let at = 0; at < path.getTotalLength(); at += 5) {
      const { x, y } = path.getPointAtLength(at).matrixTransform(path.getScreenCTM());
      const crossed = texts.find(({ rect, element }) => (!isAtHand || element.closest('.figure')) && x > rect.left && x < rect.right && y > rect.top + 3 && y < rect.bottom - 3 && !element.closest('.fig-label'));
      if (crossed) problems.push(`a line crosses: ${crossed.text}`);
      const passed = boxes.find(({ rect, name }) => x > rect.left + 3 && x < rect.right - 3 && y > rect.top + 3 && y < rect.bottom - 3 && !ends.startsWith(`${name}>`) && !ends.endsWith(`>${name}`));
      if (passed) problems.push(`a line crosses: ${passed.name}`);
    }
  }
  if (!isAtHand && document.querySelector('[data-fits="false"]')) problems.push('the figure does not fit');
  const controls = [...document.querySelectorAll('button, a[href], input, select, textarea, [role="button"]')].filter(isShown).length;
  return { words, small, controls, problems: [...new Set(problems)] };
}
