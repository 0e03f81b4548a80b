// What is wrong on a phone's screen: things beyond its sides, small text, and small buttons.
() => {
  const root = document.querySelector('dialog[open]') ?? document.body;
  // Drawings size their own parts; tables, code, diagrams and rows of choices may scroll sideways.
  const DRAWN = '[data-testid=stage], [data-testid=sequence-view] svg, .xterm, .cm-editor, .uplot, svg, .sr';
  const WIDE = 'table, pre, .kinds, [role=tablist], [data-testid=figure], [data-testid=log-grid], [data-testid=sequence-view] .scroll';
  const CONTROLS = '.button, .list-row, .touch, nav a, [role=tab], select, input:not([type=checkbox], [type=radio])';
  const wrong = new Set();
  const name = (element) => `${element.tagName} ${element.dataset.testid ?? element.className} "${element.textContent.trim().slice(0, 30)}"`;
  const isCut = (element) => {
    for (let around = element.parentElement; around !== document.body; around = around.parentElement)
      if (getComputedStyle(around).textOverflow === 'ellipsis') return true;
    return false;
  };
  if (document.documentElement.scrollWidth > innerWidth) wrong.add('the page is wider than the screen');
  for (const element of root.querySelectorAll('*')) {
    const box = element.getBoundingClientRect();
    if (box.width === 0 || element.closest(DRAWN) || !element.checkVisibility({ visibilityProperty: true })) continue;
    const hasText = [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim());
    const isControl = element.matches(CONTROLS);
    const isOutside = box.left < -1 || box.right > innerWidth + 1;
    if ((hasText || isControl) && isOutside && !element.closest(WIDE) && !isCut(element)) wrong.add(`outside: ${name(element)}`);
    if (hasText && parseFloat(getComputedStyle(element).fontSize) < 14.9) wrong.add(`small text: ${name(element)}`);
    if (isControl && Math.min(box.width, box.height) < 43.5) wrong.add(`small button: ${name(element)}`);
  }
  return [...wrong];
}
