/**
 * The visible part of the stage: its centre and zoom. Drag, wheel, pinch, keys and buttons change it, with an animation
 * unless reduced motion is set. It never zooms out further than the layout's own size; a stage that is larger than its
 * window starts at the upper left. On a phone the stage is scaled down to the window's width.
 */
import { reducedMotion, settings } from '../../settings/settings.svelte';
import { type Box, UPRIGHT_WIDTH } from './layout';
import { frameOfOpened } from './frameOfOpened';

const MOST = 10;
/** Maximum zoom behind an opened card, so that its neighbours can still be recognized. */
const NEAREST_OPEN = 3;
/** Margin around an opened card in stage units: the gap between cards and the edge of the neighbours. */
const NEIGHBOURS = 34;
const FLIGHT_MS = 300;
/** Distance after which a press becomes a drag, so that clicks stay clicks. */
const SLACK_PX = 6;
const NOT_GROUND = '[data-still], input, textarea, select';

export interface Spot {
  cx: number;
  cy: number;
  zoom: number;
}

export class Camera {
  /** The stage's size in pixels. */
  pixels = $state({ w: 1370, h: 900 });
  world = $state({ w: 1420, h: 900 });
  private spot = $state.raw<Spot | null>(null);
  private flight = 0;
  /** A card is open, so wheel and drag do not move the stage. */
  held = false;
  /** The view before a card was opened. */
  before: Spot | null = null;
  /** The user zoomed in around a point of the stage. */
  onNearer: (x: number, y: number) => void = () => {};
  /** The user zoomed out while a card was open. */
  onAway: () => void = () => {};

  /** The scale at the initial zoom. */
  private readonly fitted = $derived.by(() => {
    const units = (Math.max(1, this.pixels.w) * 16) / settings.rem;
    return units <= UPRIGHT_WIDTH ? Math.min(1, units / this.world.w) : 1;
  });
  private readonly begin = $derived.by<Spot>(() => {
    const middle = (pixels: number, world: number) => Math.min(world, (pixels * 16) / settings.rem / this.fitted) / 2;
    return { cx: middle(this.pixels.w, this.world.w), cy: middle(this.pixels.h, this.world.h), zoom: 1 };
  });
  /** The stage is larger than the window even at the initial zoom. */
  readonly over = $derived(this.begin.cx < this.world.w / 2 - 1 || this.begin.cy < this.world.h / 2 - 1);
  private readonly now = $derived<Spot>(this.spot ?? this.begin);
  readonly zoom = $derived(this.now.zoom);
  /** Factor for lengths in rem. */
  readonly scale = $derived(this.now.zoom * this.fitted);
  /** Pixels per stage unit. */
  readonly unit = $derived((this.scale * settings.rem) / 16);
  readonly x = $derived(this.pixels.w / 2 - this.now.cx * this.unit);
  readonly y = $derived(this.pixels.h / 2 - this.now.cy * this.unit);
  readonly moved = $derived(this.spot !== null);

  /** The whole stage. */
  readonly home = (): void => this.fly(null);

  /** The current view, to return to later. Null: the whole stage. */
  get here(): Spot | null {
    return this.spot;
  }

  fly(to: Spot | null, ms = FLIGHT_MS): void {
    cancelAnimationFrame(this.flight);
    const from = this.now;
    const goal = to ?? this.begin;
    if (reducedMotion() || ms <= 0 || same(from, goal)) {
      this.spot = to;
      return;
    }
    const begun = performance.now();
    const step = (now: number) => {
      const u = Math.min(1, Math.max(0, (now - begun) / ms));
      this.spot = u < 1 ? between(from, goal, u * u * (3 - 2 * u)) : to;
      if (u < 1) this.flight = requestAnimationFrame(step);
    };
    this.flight = requestAnimationFrame(step);
  }

  /** The view behind an opened card: the box fills its frame, and its neighbours are visible around it. */
  spotOn(box: Box): Spot {
    const room = frameOfOpened(this.pixels, settings.rem);
    const unit = (this.fitted * settings.rem) / 16;
    const zoom = Math.min(NEAREST_OPEN, Math.max(1, room.w / ((box.w + 2 * NEIGHBOURS) * unit)));
    const offY = (room.y + room.h / 2 - this.pixels.h / 2) / (unit * zoom);
    return { cx: box.x + box.w / 2, cy: box.y + box.h / 2 - offY, zoom };
  }

  /** The stage coordinates of a point on the screen. */
  at(px: number, py: number): { x: number; y: number } {
    return { x: (px - this.x) / this.unit, y: (py - this.y) / this.unit };
  }

  /** The box's position on the screen, in pixels. */
  onStage(box: Box): Box {
    return { x: this.x + box.x * this.unit, y: this.y + box.y * this.unit, w: box.w * this.unit, h: box.h * this.unit };
  }

  /** Zooms around the centre, with an animation: for buttons and keys. */
  nearer(factor: number): void {
    if (this.held) {
      if (factor < 1) this.onAway();
      return;
    }
    const { cx, cy } = this.now;
    const zoom = limited(this.zoom * factor);
    this.fly(zoom === 1 && factor < 1 ? null : this.bounded({ cx, cy, zoom }), 180);
    if (factor > 1) this.onNearer(cx, cy);
  }

  pan(dxPx: number, dyPx: number, ms = 0): void {
    if (this.held) return;
    const { cx, cy, zoom } = this.now;
    this.fly(this.bounded({ cx: cx - dxPx / this.unit, cy: cy - dyPx / this.unit, zoom }), ms);
  }

  /** Zooms around the pointer: for wheel and pinch. */
  private zoomAt(factor: number, px: number, py: number): void {
    const zoom = limited(this.zoom * factor);
    const { x, y } = this.at(px, py);
    const unit = (this.unit * zoom) / this.zoom;
    cancelAnimationFrame(this.flight);
    const goal = { cx: x + (this.pixels.w / 2 - px) / unit, cy: y + (this.pixels.h / 2 - py) / unit, zoom };
    this.spot = zoom === 1 ? null : this.bounded(goal);
    if (factor > 1) this.onNearer(x, y);
  }

  /** Keeps part of the stage visible. */
  private bounded({ cx, cy, zoom }: Spot): Spot {
    return { cx: Math.min(this.world.w, Math.max(0, cx)), cy: Math.min(this.world.h, Math.max(0, cy)), zoom };
  }

  readonly attach = (element: HTMLElement): (() => void) => {
    const pointers = new Map<number, { x: number; y: number }>();
    let dragging = false;
    let pressed = { x: 0, y: 0 };
    let away = 0;
    const local = (event: { clientX: number; clientY: number }) => {
      const box = element.getBoundingClientRect();
      return { x: event.clientX - box.x, y: event.clientY - box.y };
    };
    const wheel = (event: WheelEvent) => {
      const target = event.target as Element;
      if (this.held) {
        if (scrolls(target, event.deltaY) || (event.deltaY <= 0 && !event.ctrlKey)) return;
        event.preventDefault();
        away += event.deltaY;
        if (away > 120) {
          away = 0;
          this.onAway();
        }
        return;
      }
      event.preventDefault();
      const { x, y } = local(event);
      const delta = event.deltaMode === WheelEvent.DOM_DELTA_LINE ? event.deltaY * 16 : event.deltaY;
      if (event.shiftKey && !event.ctrlKey) this.pan(-delta - event.deltaX, 0);
      else if (this.over && this.zoom === 1 && !event.ctrlKey) this.pan(-event.deltaX, -delta);
      else this.zoomAt(Math.exp(-delta / (event.ctrlKey ? 120 : 480)), x, y);
    };
    const down = (event: PointerEvent) => {
      if (event.defaultPrevented || event.button !== 0 || (event.target as Element).closest(NOT_GROUND)) return;
      if (pointers.size === 0) pressed = { x: event.clientX, y: event.clientY };
      pointers.set(event.pointerId, local(event));
      if (pointers.size > 1) dragging = true;
    };
    const move = (event: PointerEvent) => {
      const before = pointers.get(event.pointerId);
      if (!before) return;
      if (!dragging && Math.hypot(event.clientX - pressed.x, event.clientY - pressed.y) < SLACK_PX) return;
      if (!dragging) {
        dragging = true;
        // The press has become a drag, so it must not click anything.
        element.setPointerCapture(event.pointerId);
      }
      const now = local(event);
      const other = [...pointers].find(([id]) => id !== event.pointerId)?.[1];
      pointers.set(event.pointerId, now);
      if (!other) {
        this.pan(now.x - before.x, now.y - before.y);
        return;
      }
      const grown = Math.hypot(now.x - other.x, now.y - other.y) / Math.max(1, Math.hypot(before.x - other.x, before.y - other.y));
      if (this.held) {
        away += grown < 1 ? 400 * (1 - grown) : 0;
        if (away > 120) {
          away = 0;
          this.onAway();
        }
        return;
      }
      this.pan((now.x - before.x) / 2, (now.y - before.y) / 2);
      this.zoomAt(grown, (now.x + other.x) / 2, (now.y + other.y) / 2);
    };
    const up = (event: PointerEvent) => {
      pointers.delete(event.pointerId);
      if (pointers.size === 0) dragging = false;
    };
    element.addEventListener('wheel', wheel, { passive: false });
    element.addEventListener('pointerdown', down);
    addEventListener('pointermove', move);
    addEventListener('pointerup', up);
    addEventListener('pointercancel', up);
    return () => {
      cancelAnimationFrame(this.flight);
      element.removeEventListener('wheel', wheel);
      element.removeEventListener('pointerdown', down);
      removeEventListener('pointermove', move);
      removeEventListener('pointerup', up);
      removeEventListener('pointercancel', up);
    };
  };
}

/** Whether an element between the target and the stage can still scroll. */
function scrolls(target: Element, deltaY: number): boolean {
  for (let at: Element | null = target; at && at.getAttribute('data-testid') !== 'stage'; at = at.parentElement) {
    const more = at.scrollHeight - at.clientHeight;
    if (more <= 1 || !/auto|scroll/.test(getComputedStyle(at).overflowY)) continue;
    if (deltaY > 0 ? at.scrollTop < more - 1 : at.scrollTop > 1) return true;
  }
  return false;
}

function limited(zoom: number): number {
  const bounded = Math.min(MOST, Math.max(1, zoom));
  return bounded < 1.02 ? 1 : bounded;
}

function same(a: Spot, b: Spot): boolean {
  return Math.abs(a.cx - b.cx) < 0.5 && Math.abs(a.cy - b.cy) < 0.5 && Math.abs(a.zoom - b.zoom) < 0.001;
}

/** Interpolates between two views so that the picture moves evenly despite the change of zoom. */
export function between(a: Spot, b: Spot, u: number): Spot {
  const zoom = a.zoom * (b.zoom / a.zoom) ** u;
  const share = Math.abs(b.zoom - a.zoom) < 1e-6 ? u : (1 / a.zoom - 1 / zoom) / (1 / a.zoom - 1 / b.zoom);
  return { cx: a.cx + (b.cx - a.cx) * share, cy: a.cy + (b.cy - a.cy) * share, zoom };
}

export const camera = new Camera();
