// What a person in the back row has before them: words, their sizes, controls, and what is cut off or covered.
// `within`: a selector, if only the words of a part count.
(within) => {
  const SMALL_PX = 16.9;
  const isShown = (element) => element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && !element.closest('.sr');
  const overlap = (a, b) => [Math.min(a.right, b.right) - Math.max(a.left, b.left), Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top)];
  const scaleOf = (element) => {
    if (element instanceof SVGGraphicsElement) return Math.hypot(element.getScreenCTM().a, element.getScreenCTM().b);
    let block = element;
    while (block.offsetWidth < 60 && block.parentElement instanceof HTMLElement) block = block.parentElement;
    const scale = block.getBoundingClientRect().width / block.offsetWidth;
    return Math.abs(scale - 1) < 0.02 ? 1 : scale;
  };
  const roomOf = (element) => {
    const room = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
    for (let at = element; at; at = at.parentElement) {
      if (getComputedStyle(at).overflow === 'visible') continue;
      const { left, top, right, bottom } = at.getBoundingClientRect();
      Object.assign(room, { left: Math.max(room.left, left), top: Math.max(room.top, top), right: Math.min(room.right, right), bottom: Math.min(room.bottom, bottom) });
    }
    return room;
  };

  const problems = [];
  const texts = [];
  let [words, small] = [0, 0];
  const walker = document.createTreeWalker(document.querySelector(within ?? 'body'), NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const [node, element] = [walker.currentNode, walker.currentNode.parentElement];
    const count = node.data.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word)).length;
    if (count === 0 || !isShown(element)) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    const [rects, room, text] = [[...range.getClientRects()].filter(({ width }) => width > 0), roomOf(element), node.data.trim().slice(0, 40)];
    const isOutside = !rects.some((rect) => overlap(rect, room).every((length) => length > 2));
    const isScrolledAway = isOutside && element.closest('[data-scrolls]') && !element.closest('[data-chosen=true]');
    if (!isScrolledAway && rects.some((rect) => overlap(rect, room)[0] < rect.width - 2 || overlap(rect, room)[1] < rect.height * 0.8)) problems.push(`cut off: ${text}`);
    if (isOutside) continue;
    words += count;
    if (parseFloat(getComputedStyle(element).fontSize) * scaleOf(element) < SMALL_PX) small += count;
    for (const word of rects.length > 1 && element.closest('.figure') ? node.data.matchAll(/[\p{L}\p{N}]{2,}/gu) : []) {
      range.setStart(node, word.index);
      range.setEnd(node, word.index + word[0].length);
      if (new Set([...range.getClientRects()].filter(({ width }) => width > 0).map(({ top }) => Math.round(top))).size > 1) problems.push(`broken: ${word[0]}`);
    }
    for (const rect of rects) texts.push({ rect, text, element });
  }
  texts.forEach((one, index) => {
    for (const other of texts.slice(index + 1)) {
      const [wide, high] = overlap(one.rect, other.rect);
      if (wide > 2 && high > 0.4 * Math.min(one.rect.height, other.rect.height)) problems.push(`covered: ${one.text} by ${other.text}`);
    }
  });
  const boxes = [...document.querySelectorAll('.fig-box')].filter(isShown).map((box) => ({ rect: box.getBoundingClientRect(), name: box.dataset.thing }));
  boxes.forEach((one, index) => {
    for (const other of boxes.slice(index + 1)) if (overlap(one.rect, other.rect).every((length) => length > 2)) problems.push(`covered: ${one.name} by ${other.name}`);
  });
  for (const { rect, text, element } of texts) {
    // A badge sits on the edge of its box.
    const own = element.closest('.fig-badge, .fig-box')?.getBoundingClientRect();
    if (own && (overlap(rect, own)[0] < rect.width - 2 || overlap(rect, own)[1] < rect.height * 0.8)) problems.push(`leaves its box: ${text}`);
    const below = element.closest('.fig-label') && boxes.find((box) => overlap(rect, box.rect).every((length) => length > 2));
    if (below) problems.push(`covered: ${below.name} by ${text}`);
  }
  for (const path of document.querySelectorAll('g[data-arrow] > path')) {
    const ends = path.parentElement.dataset.arrow;
    for (let at = 0; at < path.getTotalLength(); at += 5) {
      const { x, y } = path.getPointAtLength(at).matrixTransform(path.getScreenCTM());
      const crossed = texts.find(({ rect, element }) => x > rect.left && x < rect.right && y > rect.top + 3 && y < rect.bottom - 3 && !element.closest('.fig-label'));
      if (crossed) problems.push(`a line crosses: ${crossed.text}`);
      const passed = boxes.find(({ rect, name }) => x > rect.left + 3 && x < rect.right - 3 && y > rect.top + 3 && y < rect.bottom - 3 && !ends.startsWith(`${name}>`) && !ends.endsWith(`>${name}`));
      if (passed) problems.push(`a line crosses: ${passed.name}`);
    }
  }
  if (document.querySelector('[data-fits="false"]')) problems.push('the figure does not fit');
  const controls = [...document.querySelectorAll('button, a[href], input, select, textarea, [role="button"]')].filter(isShown).length;
  return { words, small, controls, problems: [...new Set(problems)] };
}
