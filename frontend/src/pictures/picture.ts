/** Saves the picture on the screen, for slides. */
import { route } from '../state/route.svelte';
import { download } from '../actions/download';
import { type Drawing, drawingOf, svgOf } from './drawing';

const PNG_WIDTH = 2560;

/** The view, with the output that a step shows below it. */
export function pictureElement(): HTMLElement {
  const below = document.querySelector('[data-below-view]');
  return below?.parentElement ?? [...document.querySelectorAll<HTMLElement>('main > .place > .part')].at(-1)!;
}

/** An SVG in an image cannot use the page's fonts, so the texts are drawn on the canvas. */
async function pngOf(drawing: Drawing): Promise<Blob> {
  const scale = PNG_WIDTH / drawing.width;
  const canvas = Object.assign(document.createElement('canvas'), { width: PNG_WIDTH, height: Math.round(drawing.height * scale) });
  const [paint, image] = [canvas.getContext('2d')!, new Image()];
  image.src = `data:image/svg+xml,${encodeURIComponent(svgOf({ ...drawing, labels: [] }))}`;
  await image.decode();
  paint.drawImage(image, 0, 0, canvas.width, canvas.height);
  paint.scale(scale, scale);
  for (const { text, x, y, width, size, weight, family, colour } of drawing.labels) {
    Object.assign(paint, { font: `${weight} ${size}px ${family}`, fillStyle: colour });
    paint.fillText(text, x, y, width + 1);
  }
  return new Promise((done, fail) => canvas.toBlob((blob) => (blob ? done(blob) : fail(new Error()))));
}

export async function savePicture(format: 'svg' | 'png'): Promise<void> {
  const drawing = drawingOf(pictureElement());
  const name = `orrery-${route.part || route.view}.${format}`;
  if (format === 'svg') download(name, 'image/svg+xml', svgOf(drawing));
  else download(name, 'image/png', await pngOf(drawing));
}
