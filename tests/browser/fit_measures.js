// What is wrong with the picture on the screen: parts outside it, words outside their boxes, labels and lines over boxes.
() => {
  const figure = document.querySelector('[data-testid=figure]');
  if (!figure) return ['there is no picture'];
  const all = (selector) => [...figure.querySelectorAll(selector)].filter((each) => each.checkVisibility({ visibilityProperty: true }));
  const rect = (element) => element.getBoundingClientRect();
  const isIn = (a, b) => a.left >= b.left - 1 && a.right <= b.right + 1 && a.top >= b.top - 1 && a.bottom <= b.bottom + 1;
  const meet = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 3 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 3;
  const name = (element) => element.innerText.replaceAll('\n', ' ').slice(0, 40) || element.querySelector('button')?.ariaLabel;
  // On a phone the Overview may scroll.
  const room = (innerWidth < 600 && figure.querySelector('[data-testid=overview]')) || figure;
  const problems = all('[data-host], .fig-box, .fig-chip').filter((each) => !isIn(rect(each), rect(room))).map((each) => `outside: ${name(each)}`);
  for (const words of all('.fig-title, .fig-line, .fig-chip, .countdown')) {
    const box = words.parentElement.closest('.fig-box, .fig-border');
    if (box && !isIn(rect(words), rect(box))) problems.push(`leaves its box: ${name(words)}`);
  }
  const boxes = all('.fig-box');
  for (const label of all('.fig-label')) problems.push(...boxes.filter((box) => meet(rect(label), rect(box))).map((box) => `${name(label)} covers ${name(box)}`));
  for (const path of all('[data-arrow] > path')) {
    const points = Array.from({ length: 40 }, (_, at) => path.getPointAtLength((path.getTotalLength() * at) / 40).matrixTransform(path.getScreenCTM()));
    const crossed = boxes.filter((box) => points.some(({ x, y }) => isIn({ left: x - 4, right: x + 4, top: y - 4, bottom: y + 4 }, rect(box))));
    problems.push(...crossed.map((box) => `${path.parentElement.dataset.arrow} crosses ${name(box)}`));
  }
  return problems;
}
