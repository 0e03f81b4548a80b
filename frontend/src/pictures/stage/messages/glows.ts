/** Short glows: of a card that receives a message, of a link with a heartbeat, of the route behind a message. */
import type { Box } from '../layout';
import type { Route } from '../path';

const MAX_FAINT = 18;
const MIN_APART_MS = { faint: 450, strong: 120 };

export interface Glow {
  box: Box | null;
  route: Route | null;
  colour: string;
  /** Maximum opacity. */
  strength: number;
  width: number;
  ageMs: number;
  lastsMs: number;
}

export class Glows {
  list: Glow[] = [];
  private nowMs = 0;
  private readonly last = new Map<string, number>();

  /** The card's border glows once. */
  card(id: string, box: Box, colour: string, faint: boolean): void {
    if (!this.due(id, faint)) return;
    this.list.push({ box, route: null, colour, strength: faint ? 0.45 : 0.95, width: faint ? 2 : 4, ageMs: 0, lastsMs: faint ? 500 : 700 });
  }

  /** The whole link glows once, faintly. */
  link(key: string, route: Route, colour: string): void {
    if (!this.due(key, true)) return;
    this.list.push({ box: null, route, colour, strength: 0.42, width: 3, ageMs: 0, lastsMs: 620 });
  }

  /** The route behind a message in focus stays lit for a moment. */
  way(route: Route, colour: string): void {
    this.list.push({ box: null, route, colour, strength: 0.8, width: 3.5, ageMs: 0, lastsMs: 700 });
  }

  frame(wallMs: number): void {
    this.nowMs += wallMs;
    if (this.list.length === 0) return;
    for (const glow of this.list) glow.ageMs += wallMs;
    this.list = this.list.filter((glow) => glow.ageMs < glow.lastsMs);
  }

  clear(): void {
    this.list = [];
  }

  private due(key: string, faint: boolean): boolean {
    if (faint && this.list.length >= MAX_FAINT) return false;
    if (this.nowMs - (this.last.get(key) ?? -1e9) < (faint ? MIN_APART_MS.faint : MIN_APART_MS.strong)) return false;
    this.last.set(key, this.nowMs);
    return true;
  }
}
