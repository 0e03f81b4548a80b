/**
 * Draws the messages on a canvas above the stage. The canvas is a layer of its own, so that the cards below are not redrawn,
 * and only as large as needed. Messages keep nearly the same size at every zoom.
 */
import type { Box } from '../layout';
import type { Route } from '../path';
import { PROTOCOLS } from '../../../parts/protocols';
import type { Protocol } from '../../../wire';
import { Area, Bounds } from './area';
import type { Glow } from './glows';
import { Glyphs } from './glyphs';
import { boxOf, type Label, meets, opacity } from './labels';
import { marginOf, Numbers } from './numbers';

/** The space around a message in units, for its halo and the number of a packet. */
const AROUND = 64;

/** The radius of a message with its halo and rings, in units. */
const TOUCHES = 24;

export interface Viewport {
  unit: number;
  x: number;
  y: number;
  stage: { w: number; h: number };
  /** Pixels per stage unit at zoom 1. */
  px: number;
}

export class Painter {
  private readonly pen: CanvasRenderingContext2D;
  private readonly glyphs = new Glyphs((name) => this.colour(name));
  private readonly numbers = new Numbers();
  private readonly area = new Area();
  private readonly colours = new Map<string, string>();
  private dpr = 1;
  private clean = true;
  private size = 1;
  viewport: Viewport = { unit: 1, x: 0, y: 0, stage: { w: 1, h: 1 }, px: 1 };
  /** The area that was drawn. */
  private painted = this.viewport;

  constructor(private readonly canvas: HTMLCanvasElement) {
    this.pen = canvas.getContext('2d')!;
  }

  /** The theme has changed. */
  restyle(): void {
    this.forget();
    this.colours.clear();
  }

  look(viewport: Viewport): void {
    this.viewport = viewport;
    const dpr = Math.min(2, devicePixelRatio || 1);
    if (dpr !== this.dpr) this.forget();
    this.dpr = dpr;
    // Rounded to steps, so that glyphs are not drawn again in each frame of a camera animation.
    const wanted = viewport.px * Math.max(1, viewport.unit / viewport.px) ** 0.35;
    const size = 1.12 ** Math.round(Math.log(wanted) / Math.log(1.12));
    if (Math.abs(size - this.size) > 0.001) {
      this.size = size;
      this.forget();
    }
    this.follow();
  }

  /** Until it is drawn again, the canvas moves with the cards. */
  private follow(): void {
    const { viewport, painted, canvas } = this;
    const { x, y } = this.area.box;
    const scale = viewport.unit / painted.unit;
    const still = scale === 1 && viewport.x === painted.x && viewport.y === painted.y;
    const [dx, dy] = [viewport.x - x + (x - painted.x) * scale, viewport.y - y + (y - painted.y) * scale];
    canvas.style.transform = still ? '' : `matrix(${scale}, 0, 0, ${scale}, ${dx}, ${dy})`;
  }

  /** Images are drawn again. */
  private forget(): void {
    this.glyphs.clear();
    this.numbers.clear();
  }

  /** Clears the canvas and makes it cover routes and cards (in stage units) and labels. */
  begin(places: Iterable<Box>, labels: readonly Label[]): void {
    const { pen, dpr, viewport } = this;
    this.painted = viewport;
    this.follow();
    const world = new Bounds();
    for (const place of places) world.add(place, 0);
    const wanted = new Bounds().add(this.onStage(world.box), AROUND * Math.max(viewport.px, this.size));
    for (const label of labels) wanted.add(boxOf(label, viewport), 4);
    if (this.area.cover(wanted, viewport.stage) || this.canvas.width !== Math.round(this.area.box.w * dpr)) this.place(this.area.box);
    else if (!this.clean) {
      pen.setTransform(1, 0, 0, 1, 0, 0);
      pen.clearRect(0, 0, this.canvas.width, this.canvas.height);
    }
    pen.setTransform(dpr, 0, 0, dpr, -this.area.box.x * dpr, -this.area.box.y * dpr);
    this.clean = true;
  }

  /** This also clears the canvas. */
  private place({ x, y, w, h }: Box): void {
    const { canvas, dpr } = this;
    canvas.width = Math.round(w * dpr);
    canvas.height = Math.round(h * dpr);
    this.pen.lineCap = this.pen.lineJoin = 'round';
    Object.assign(canvas.style, { left: `${x}px`, top: `${y}px`, width: `${w}px`, height: `${h}px` });
  }

  /** The width of a label's text, in pixels. */
  measure(words: string): number {
    this.pen.font = this.font(600);
    return this.pen.measureText(words).width;
  }

  glow(glow: Glow): void {
    const { pen } = this;
    this.clean = false;
    const u = glow.ageMs / glow.lastsMs;
    pen.globalAlpha = glow.strength * (1 - u) * (1 - u * 0.3);
    pen.strokeStyle = this.colour(glow.colour);
    pen.lineWidth = glow.width * this.viewport.px;
    pen.beginPath();
    if (glow.box) this.card(glow.box);
    else if (glow.route) this.trace(glow.route, 1);
    pen.stroke();
    pen.globalAlpha = 1;
  }

  /** The highlighted part of the route behind a message of the flow in focus. */
  trail(route: Route, u: number, protocol: Protocol): void {
    const { pen } = this;
    this.clean = false;
    pen.strokeStyle = this.colour(PROTOCOLS[protocol].colour);
    pen.lineCap = 'round';
    pen.lineJoin = 'round';
    pen.beginPath();
    this.trace(route, u);
    pen.globalAlpha = 0.24;
    pen.lineWidth = 11 * this.viewport.px;
    pen.stroke();
    pen.globalAlpha = 1;
    pen.lineWidth = 3.5 * this.viewport.px;
    pen.stroke();
  }

  /** Draws what is at a place, but behind the card (in stage units) that it touches. */
  behind(cards: readonly Box[], x: number, y: number, draw: () => void): void {
    const { pen } = this;
    const reach = TOUCHES * this.size;
    const around = { x: x - reach, y: y - reach, w: 2 * reach, h: 2 * reach };
    const card = cards.find((box) => meets(this.onStage(box), around, 0));
    if (!card) return draw();
    pen.save();
    pen.beginPath();
    pen.rect(around.x, around.y, around.w, around.h);
    this.card(card);
    pen.clip('evenodd');
    draw();
    pen.restore();
  }

  glyph(x: number, y: number, angle: number, protocol: Protocol, focused: boolean, weight: number): void {
    const { pen, dpr } = this;
    const { x: left, y: top } = this.area.box;
    this.clean = false;
    const glyph = this.glyphs.at((x - left) * dpr, (y - top) * dpr, angle, protocol, focused, this.size * dpr);
    const { width, height } = glyph.image;
    pen.globalAlpha = weight;
    pen.drawImage(glyph.image, left + glyph.x / dpr, top + glyph.y / dpr, width / dpr, height / dpr);
    pen.globalAlpha = 1;
  }

  /** The number of messages in a packet, above or below it; left out if it would cover text (`words`, in stage units). */
  count(x: number, y: number, text: string, words: readonly Box[]): void {
    const { pen, size, dpr } = this;
    const { x: left, y: top } = this.area.box;
    const width = 4 * size * dpr;
    const image = this.numbers.at(text, () => ({ font: this.font(700, dpr), width, ink: this.colour('--ink'), ground: this.colour('--ground') }));
    // On whole pixels of the canvas.
    const px = Math.round((x + 12 * size - left) * dpr) - marginOf(width);
    const above = Math.round((y - 8 * size - top) * dpr) + marginOf(width) - image.height;
    const below = Math.round((y + 8 * size - top) * dpr) - marginOf(width);
    for (const py of [above, below]) {
      const box = { x: left + px / dpr, y: top + py / dpr, w: image.width / dpr, h: image.height / dpr };
      if (words.some((word) => meets(this.onStage(word), box, 0))) continue;
      pen.drawImage(image, box.x, box.y, box.w, box.h);
      return;
    }
  }

  ring(x: number, y: number, colour: string, radius: number, width = 2.5): void {
    const { pen, size } = this;
    pen.strokeStyle = this.colour(colour);
    pen.lineWidth = width * size;
    pen.beginPath();
    pen.arc(x, y, radius * size, 0, 7);
    pen.stroke();
  }

  /** Delayed: two bars next to it. */
  waits(x: number, y: number): void {
    const { pen, size } = this;
    this.ring(x, y, '--amber', 17, 2);
    pen.fillStyle = this.colour('--ground');
    pen.fillRect(x - 5 * size, y - 6 * size, 4 * size, 12 * size);
    pen.fillRect(x + 1 * size, y - 6 * size, 4 * size, 12 * size);
  }

  /** Lost: a cross, and pieces that fly apart; `u` from 0 to 1. */
  breaks(x: number, y: number, protocol: Protocol, u: number): void {
    const { pen, size } = this;
    this.clean = false;
    const out = 1 - (1 - u) ** 3;
    pen.globalAlpha = Math.max(0, 1 - u * 1.1);
    pen.fillStyle = this.colour(PROTOCOLS[protocol].colour);
    for (let i = 0; i < 6; i += 1) {
      const angle = 0.5 + (i * Math.PI) / 3;
      const far = (5 + 22 * out) * size;
      const [px, py] = [x + Math.cos(angle) * far, y + Math.sin(angle) * far];
      const half = (3.6 - 1.6 * out) * size;
      pen.fillRect(px - half, py - half, 2 * half, 2 * half);
    }
    pen.globalAlpha = u < 0.75 ? 1 : Math.max(0, (1 - u) * 4);
    pen.lineCap = 'round';
    const arm = 11 * size;
    for (const [colour, width] of [['--ground', 9], ['--red', 5]] as const) {
      pen.strokeStyle = this.colour(colour);
      pen.lineWidth = width * size;
      pen.beginPath();
      pen.moveTo(x - arm, y - arm);
      pen.lineTo(x + arm, y + arm);
      pen.moveTo(x + arm, y - arm);
      pen.lineTo(x - arm, y + arm);
      pen.stroke();
    }
    pen.globalAlpha = 1;
  }

  label(label: Label): void {
    const { pen } = this;
    this.clean = false;
    const { x, y, w, h } = boxOf(label, this.viewport);
    pen.globalAlpha = opacity(label);
    pen.fillStyle = this.colour('--ground');
    pen.strokeStyle = this.colour(label.colour);
    pen.lineWidth = 1.75 * this.viewport.px;
    pen.beginPath();
    pen.roundRect(x, y, w, h, h / 2);
    pen.fill();
    pen.stroke();
    pen.fillStyle = this.colour(label.colour);
    pen.font = this.font(600);
    pen.textAlign = 'center';
    pen.textBaseline = 'middle';
    pen.fillText(label.words, x + w / 2, y + h / 2 + this.viewport.px);
    pen.globalAlpha = 1;
  }

  private font(weight: number, scale = 1): string {
    return `${weight} ${(16 * this.viewport.px * scale).toFixed(1)}px 'Inter Variable', 'Noto Sans KR Variable', sans-serif`;
  }

  private onStage({ x, y, w, h }: Box): Box {
    const { unit, x: ox, y: oy } = this.viewport;
    return { x: ox + x * unit, y: oy + y * unit, w: w * unit, h: h * unit };
  }

  private card(box: Box): void {
    const { x, y, w, h } = this.onStage(box);
    this.pen.roundRect(x, y, w, h, Math.min(10 * this.viewport.unit, h / 4));
  }

  /** The route up to a share of it. */
  private trace(route: Route, u: number): void {
    const { pen } = this;
    const { unit, x: ox, y: oy } = this.viewport;
    const { points, at, length } = route;
    const goal = u * length;
    pen.moveTo(ox + points[0]!.x * unit, oy + points[0]!.y * unit);
    for (let i = 1; i < points.length; i += 1) {
      const [a, b] = [points[i - 1]!, points[i]!];
      const span = at[i]! - at[i - 1]!;
      const share = at[i]! <= goal || span === 0 ? 1 : (goal - at[i - 1]!) / span;
      pen.lineTo(ox + (a.x + (b.x - a.x) * share) * unit, oy + (a.y + (b.y - a.y) * share) * unit);
      if (at[i]! >= goal) break;
    }
  }

  /** A custom property's value. */
  private colour(name: string): string {
    let value = this.colours.get(name);
    if (value === undefined) {
      value = getComputedStyle(document.documentElement).getPropertyValue(name).trim();
      this.colours.set(name, value);
    }
    return value;
  }
}
