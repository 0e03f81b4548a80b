/** The numbers on packets, each drawn once, because drawing text takes as long as everything else. */

export interface Look {
  font: string;
  /** Width of the outline, in the canvas's pixels. */
  width: number;
  ink: string;
  ground: string;
}

export const marginOf = (width: number) => Math.ceil(width) + 1;

export class Numbers {
  private readonly known = new Map<string, ImageBitmap>();
  private readonly ruler = new OffscreenCanvas(1, 1).getContext('2d')!;

  clear(): void {
    for (const image of this.known.values()) image.close();
    this.known.clear();
  }

  /** The image of a text, with a margin of `marginOf` on all sides. */
  at(text: string, look: () => Look): ImageBitmap {
    let image = this.known.get(text);
    if (!image) this.known.set(text, (image = this.draw(text, look())));
    return image;
  }

  private draw(text: string, { font, width, ink, ground }: Look): ImageBitmap {
    this.ruler.font = font;
    const box = this.ruler.measureText(text);
    const around = marginOf(width);
    const made = new OffscreenCanvas(Math.ceil(box.width) + 2 * around, Math.ceil(box.actualBoundingBoxAscent) + 2 * around);
    const pen = made.getContext('2d')!;
    pen.font = font;
    pen.lineJoin = 'round';
    pen.strokeStyle = ground;
    pen.lineWidth = width;
    pen.strokeText(text, around, made.height - around);
    pen.fillStyle = ink;
    pen.fillText(text, around, made.height - around);
    return made.transferToImageBitmap();
  }
}
