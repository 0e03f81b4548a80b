/**
 * Turns a part of the page into plain SVG shapes and texts. The libraries for this wrap HTML in `foreignObject`, which slide
 * programs do not draw.
 */

export interface Label {
  text: string;
  x: number;
  /** Of the baseline. */
  y: number;
  width: number;
  size: number;
  weight: string;
  family: string;
  colour: string;
}

export interface Drawing {
  width: number;
  height: number;
  shapes: string[];
  labels: Label[];
}

const PAINT = ['fill', 'stroke', 'stop-color'];
const SVG_STYLES = [...PAINT, 'stroke-width', 'stroke-dasharray', 'stroke-linecap', 'stroke-linejoin', 'opacity', 'fill-opacity', 'stroke-opacity', 'font-size', 'font-weight', 'font-family', 'text-anchor', 'dominant-baseline', 'visibility', 'display'];
const SIDES = ['Top', 'Right', 'Bottom', 'Left'] as const;
const BASELINE = 0.36; // em below the middle of a line

export const xml = (text: string): string => text.replace(/[<>&"']/g, (sign) => `&#${sign.charCodeAt(0)};`).replace(/[^\t\n\x20-\u{10ffff}]/gu, '');
const short = (value: number) => Math.round(value * 10) / 10;
const element = (name: string, values: Record<string, string | number>, inner = '') =>
  `<${name} ${Object.entries(values).map(([key, value]) => `${key}="${typeof value === 'number' ? short(value) : xml(value)}"`).join(' ')}>${inner}</${name}>`;

/** Any CSS colour as hex digits and an opacity. */
function colourOf(colour: string): [string, number] {
  const paint = (colourOf.paint ??= document.createElement('canvas').getContext('2d', { willReadFrequently: true })!);
  paint.clearRect(0, 0, 1, 1);
  paint.fillStyle = colour;
  paint.fillRect(0, 0, 1, 1);
  const [r, g, b, alpha] = paint.getImageData(0, 0, 1, 1).data;
  return [`#${[r, g, b].map((part) => part!.toString(16).padStart(2, '0')).join('')}`, alpha! / 255];
}
colourOf.paint = undefined as CanvasRenderingContext2D | undefined;

function paint(kind: 'fill' | 'stroke', colour: string, opacity: number): Record<string, string> {
  const [hex, alpha] = colourOf(colour);
  return alpha === 0 ? { [kind]: 'none' } : { [kind]: hex, [`${kind}-opacity`]: (alpha * opacity).toFixed(2) };
}

function boxOf(style: CSSStyleDeclaration, { x, y, width, height }: DOMRect, scale: number, opacity: number): string[] {
  const radius = Math.min(style.borderTopLeftRadius.endsWith('%') ? Infinity : parseFloat(style.borderTopLeftRadius) * scale, width / 2, height / 2);
  const rect = (inset: number, values: Record<string, string | number>) => element('rect', { x: x + inset, y: y + inset, width: Math.max(0, width - 2 * inset), height: Math.max(0, height - 2 * inset), rx: Math.max(0, radius - inset), ...values });
  const shapes = colourOf(style.backgroundColor)[1] > 0 ? [rect(0, paint('fill', style.backgroundColor, opacity))] : [];
  const [, done, share, rest] = /^linear-gradient\((?:to right|90deg), (.+?\)) ([\d.]+)%, (.+?\))/.exec(style.backgroundImage) ?? [];
  if (done && share && rest) shapes.push(rect(0, paint('fill', rest, opacity)), rect(0, { ...paint('fill', done, opacity), width: (width * Number(share)) / 100 }));
  const stroke = (colour: string, size: number, kind: string) => ({ fill: 'none', ...paint('stroke', colour, opacity), 'stroke-width': size, ...(kind === 'solid' ? {} : { 'stroke-dasharray': `${3 * size} ${2 * size}` }) });
  const sides = SIDES.map((side) => ({ size: parseFloat(style[`border${side}Width`]) * scale, colour: style[`border${side}Color`], kind: style[`border${side}Style`] }));
  if (sides.every(({ size }) => size > 0)) shapes.push(rect(sides[0]!.size / 2, stroke(sides[0]!.colour, sides[0]!.size, sides[0]!.kind)));
  else {
    const corners = [[x, y], [x + width, y], [x + width, y + height], [x, y + height], [x, y]];
    sides.forEach(({ size, colour, kind }, index) => size > 0 && shapes.push(element('path', { d: `M${corners[index]}L${corners[index + 1]}`, ...stroke(colour, size, kind) })));
  }
  const outline = parseFloat(style.outlineWidth);
  if (style.outlineStyle === 'solid' && outline > 0) shapes.push(rect(-outline / 2, stroke(style.outlineColor, outline, 'solid')));
  return shapes;
}

/** A copy with its computed styles as attributes. */
function innerSvg(svg: SVGSVGElement, { x, y, width, height }: DOMRect): string {
  const copy = svg.cloneNode(true) as SVGSVGElement;
  const copies = [copy, ...copy.querySelectorAll('*')];
  [svg, ...svg.querySelectorAll('*')].forEach((original, index) => {
    const [style, made] = [getComputedStyle(original), copies[index]!];
    for (const name of made.getAttributeNames()) if (/^(class|style|data-.*|aria-.*|role|tabindex|pathLength)$/.test(name)) made.removeAttribute(name);
    for (const name of SVG_STYLES) {
      const value = style.getPropertyValue(name);
      const isColour = PAINT.includes(name) && !/^(none|url)/.test(value);
      if (name !== 'display' || value === 'none') made.setAttribute(name, !isColour ? value.replaceAll('px', '') : colourOf(value)[1] > 0 ? colourOf(value)[0] : 'none');
    }
    if (index > 0 && style.transform !== 'none' && !made.hasAttribute('transform')) made.setAttribute('transform', style.transform);
  });
  for (const [name, value] of Object.entries({ x, y, width, height, overflow: 'visible' })) copy.setAttribute(name, String(value));
  return new XMLSerializer().serializeToString(copy);
}

/** One label for each line of a text, without what is scrolled away or cut off. */
function labelsOf(node: Text, style: CSSStyleDeclaration, scale: number, clip: DOMRect): Label[] {
  const labels: Label[] = [];
  const [range, size] = [document.createRange(), parseFloat(style.fontSize) * scale];
  for (const { 0: letter, index } of node.data.matchAll(/\S/gu)) {
    range.setStart(node, index);
    range.setEnd(node, index + letter.length);
    const { x, y, width, height } = range.getBoundingClientRect();
    if (width === 0 || x < clip.left - 1 || x + width > clip.right + 1 || y + height / 2 < clip.top || y + height / 2 > clip.bottom) continue;
    const [last, baseline] = [labels.at(-1), y + height / 2 + BASELINE * size];
    const gap = last ? x - last.x - last.width : 0;
    if (last && Math.abs(last.y - baseline) < size / 2 && gap < size) Object.assign(last, { text: last.text + (/\s/.test(node.data[index - 1]!) ? ' ' : '') + letter, width: x + width - last.x });
    else labels.push({ text: letter, x, y: baseline, width, size, weight: style.fontWeight, family: style.fontFamily, colour: colourOf(style.color)[0] });
  }
  return labels;
}

export function drawingOf(root: HTMLElement): Drawing {
  const origin = root.getBoundingClientRect();
  const bottom = root.querySelector('[data-below-view]')?.getBoundingClientRect().bottom ?? origin.bottom;
  const drawing: Drawing = { width: Math.round(origin.width), height: Math.round(bottom - origin.top), shapes: [], labels: [] };
  const moved = ({ x, y, width, height }: DOMRect) => new DOMRect(x - origin.x, y - origin.y, width, height);
  const above: string[] = [];

  function visit(at: Element, clip: DOMRect, parentOpacity: number, shapes: string[]): void {
    const [style, rect] = [getComputedStyle(at), at.getBoundingClientRect()];
    if (style.display === 'none' || style.visibility === 'hidden' || at.matches('.sr, button.cover, [data-stays], [data-testid=scene], [role=status], dialog')) return;
    const isOutside = rect.top >= clip.bottom || rect.bottom <= clip.top;
    if (isOutside && rect.height > 0) return;
    const opacity = parentOpacity * Number(style.opacity);
    if (at instanceof SVGSVGElement) return void shapes.push(innerSvg(at, moved(rect)));
    if (at instanceof HTMLCanvasElement) return void shapes.push(element('image', { ...moved(rect).toJSON(), href: at.toDataURL() }).replace(/ (top|right|bottom|left)="[^"]*"/g, ''));
    const scale = rect.width / (at as HTMLElement).offsetWidth || 1;
    const layer = Number(style.zIndex) > 0 ? above : shapes;
    layer.push(...boxOf(style, moved(rect), scale, opacity));
    const inner = style.overflowY === 'visible' || style.display === 'contents' ? clip : rect;
    for (const child of at.childNodes) {
      if (child instanceof Element) visit(child, inner, opacity, layer);
      else if (child instanceof Text) drawing.labels.push(...labelsOf(child, style, scale, inner).map((label) => ({ ...label, x: label.x - origin.x, y: label.y - origin.y })));
    }
  }

  drawing.shapes.push(element('rect', { width: drawing.width, height: drawing.height, ...paint('fill', getComputedStyle(document.body).backgroundColor, 1) }));
  visit(root, origin, 1, drawing.shapes);
  drawing.shapes.push(...above);
  return drawing;
}

/** Texts keep their width where the page's fonts are missing. */
export function svgOf({ width, height, shapes, labels }: Drawing): string {
  const texts = labels.map(({ text, x, y, width: textLength, size, weight, family, colour }) =>
    element('text', { x, y, textLength, lengthAdjust: 'spacingAndGlyphs', fill: colour, 'font-size': size, 'font-weight': weight, 'font-family': family }, xml(text)));
  return element('svg', { xmlns: 'http://www.w3.org/2000/svg', width, height, viewBox: `0 0 ${width} ${height}` }, [...shapes, ...texts].join('\n'));
}
