/**
 * The shapes of messages as small images, each drawn once. Copying an image to whole pixels takes a third of the time of
 * copying it between pixels, so there is one image for each quarter of a pixel.
 */
import type { Protocol } from '../../../wire';
import { PROTOCOLS, SHAPES } from '../../../parts/protocols';

/** The radius of the largest shape in units, with outline and halo. */
const REACH = { plain: 12, focused: 20 };
const PHASES = 4;
const ANGLE_STEP = 15;

export interface Glyph {
  image: ImageBitmap;
  /** Its position on the canvas, in whole pixels. */
  x: number;
  y: number;
}

export class Glyphs {
  private readonly known = new Map<Protocol, (ImageBitmap | undefined)[]>();

  constructor(private readonly colour: (name: string) => string) {}

  clear(): void {
    for (const images of this.known.values()) for (const image of images) image?.close();
    this.known.clear();
  }

  /** The image for a position on the canvas, in pixels; `scale`: pixels per unit. */
  at(x: number, y: number, degrees: number, protocol: Protocol, focused: boolean, scale: number): Glyph {
    let images = this.known.get(protocol);
    if (!images) this.known.set(protocol, (images = []));
    const [px, py] = [Math.round(x * PHASES), Math.round(y * PHASES)];
    const [wholeX, wholeY] = [Math.floor(px / PHASES), Math.floor(py / PHASES)];
    const [partX, partY] = [px - wholeX * PHASES, py - wholeY * PHASES];
    // Only triangles point in the direction of movement.
    const turns = PROTOCOLS[protocol].shape === 'triangle' ? (Math.round(degrees / ANGLE_STEP) + 48) % 24 : 0;
    const key = (((focused ? 24 : 0) + turns) * PHASES + partX) * PHASES + partY;
    const half = Math.ceil((focused ? REACH.focused : REACH.plain) * scale) + 1;
    const image = (images[key] ??= this.draw(protocol, focused, turns * ANGLE_STEP, half, partX / PHASES, partY / PHASES, scale));
    return { image, x: wholeX - half, y: wholeY - half };
  }

  private draw(protocol: Protocol, focused: boolean, degrees: number, half: number, x: number, y: number, scale: number): ImageBitmap {
    const { shape, colour } = PROTOCOLS[protocol];
    const made = new OffscreenCanvas(2 * half + 1, 2 * half + 1);
    const pen = made.getContext('2d')!;
    pen.translate(half + x, half + y);
    pen.scale(scale, scale);
    pen.fillStyle = this.colour(colour);
    if (focused) {
      pen.globalAlpha = 0.24;
      pen.beginPath();
      pen.arc(0, 0, 19, 0, 7);
      pen.fill();
      pen.globalAlpha = 1;
    } else {
      pen.scale(0.78, 0.78);
    }
    pen.rotate((degrees * Math.PI) / 180);
    const outline = new Path2D(SHAPES[shape]);
    pen.fill(outline);
    pen.strokeStyle = this.colour('--ground');
    pen.lineWidth = 2;
    pen.stroke(outline);
    return made.transferToImageBitmap();
  }
}
