/** Highlights the parts of the page that the current step of a scene is about. */
import { selectorOf } from './showing';

const LOOK_MS = 200;
const MARGIN_PX = 16;
const SETTLE_LOOKS = 6; // a card needs some time to open and to find its size

/** Scrolls a card towards the end of the last part, but the first one stays in sight. */
function reveal(parts: readonly Element[]): void {
  const card = parts[0]?.closest('.scroll');
  if (!card) return;
  const [boxes, outer] = [parts.map((part) => part.getBoundingClientRect()), card.getBoundingClientRect()];
  const below = Math.max(...boxes.map((box) => box.bottom)) - outer.bottom + MARGIN_PX;
  const above = Math.min(...boxes.map((box) => box.top)) - outer.top - MARGIN_PX;
  card.scrollTop += Math.min(above, Math.max(0, below));
}

/** Elements may appear and disappear, so they are looked up repeatedly. Returns a function that stops the highlight. */
export function highlight(marks: readonly string[]): () => void {
  const selector = marks.map(selectorOf).filter(Boolean).join(', ');
  if (!selector) return () => undefined;
  let marked = new Set<Element>();
  let scrolled = false;
  let looks = 0;
  const look = () => {
    const found = new Set(document.querySelectorAll(`main :is(${selector}):not(.figure *)`));
    for (const element of marked) if (!found.has(element)) element.removeAttribute('data-marked');
    for (const element of found) if (!marked.has(element)) element.setAttribute('data-marked', '');
    // A part of an open card may be below its edge. Only the card scrolls, never the stage around it.
    const parts = [...found].filter((element) => element.matches('[data-part]'));
    if (parts.length > 0 && looks++ < SETTLE_LOOKS) reveal(parts);
    const [first] = found;
    if (first && !scrolled && !first.closest('[data-testid="stage"]')) {
      scrolled = true;
      first.scrollIntoView({ block: 'nearest' });
    }
    marked = found;
  };
  look();
  const timer = setInterval(look, LOOK_MS);
  return () => {
    clearInterval(timer);
    for (const element of marked) element.removeAttribute('data-marked');
  };
}
