/**
 * Moves the messages outside Svelte: hundreds at 60 frames a second.
 *
 * A message's position depends only on the virtual instant, in both directions of time. If time runs so fast that a message
 * would not be visible in any frame, it takes `HOP_MS` of real time. Heartbeats, and messages that are too many to draw one
 * by one, make their links glow.
 */
import type { MessageSource } from '../../../model/messages';
import { CALM_MS } from '../../../state/frames';
import type { MessageView, DisplayText } from '../../../wire';
import type { Box } from '../layout';
import { ease, placeAt, type Route } from '../path';
import { PROTOCOLS } from '../../../parts/protocols';
import { shortLabel } from '../words';
import { burstsOf } from './bursts';
import { type Course, courseOf, follow, progress } from './course';
import { Glows } from './glows';
import { Labels } from './labels';
import { Mirror, type Shadow, type Spot } from './mirror';
import type { Painter, Viewport } from './painter';

const HOP_MS = 260;
const LOST_MS = 1400;
const MOST = 400;
const MAX_NEW = 32;
/** The maximum number of highlighted links at a time. */
const MAX_LIT = 6;
const NEAR_PX = 15;
const MAX_CHARS = 46;
const MAX_SAID = 2;
const LABEL_COMES_MS = 160;

interface Flight {
  message: MessageView;
  route: Route;
  hop: string;
  course: Course;
  /** The outcome that the course was computed from. */
  version: unknown;
  focused: boolean;
  lit: boolean;
  u: number;
  along: number;
  count: number;
  lostMs: number;
  waiting: boolean;
  spot: Spot;
  angle: number;
  shadow: Shadow;
  /** Its invisible element (see `mirror.ts`). */
  being: string;
  /** The messages that are drawn as one packet with it. */
  packet: Flight[];
}

/** Called with every drawn message, also those in a packet, so that tests can compare them with the trace. */
export type MessageObserver = (what: 'drawn' | 'arrived' | 'lost', message: MessageView, ns: number) => void;

export interface AnimatorHooks {
  route: (source: string, target: string) => Route | null;
  box: (component: string) => Box | undefined;
  /** The share of the route at which the link between two components is cut. */
  cutAt: (source: string, target: string, route: Route) => number;
  /** Areas that labels must not cover, in pixels of the stage. */
  covered: () => Box[];
  /** Areas with text, in stage units. */
  words: () => readonly Box[];
  /** Cards whose text reaches the edge where routes end, in stage units: messages pass behind them. */
  full: () => readonly Box[];
  lost: (reason: DisplayText) => string;
  reduced: () => boolean;
  /** The user has done nothing for a while: heartbeats alone do not make the canvas draw. */
  resting?: () => boolean;
  observer?: MessageObserver | undefined;
}

export class Animator {
  private readonly flights = new Map<number, Flight>();
  private readonly glows = new Glows();
  private readonly labels = new Labels();
  private readonly mirror: Mirror;
  private lastNs = -1;
  private focus: number | null = null;
  private chosen: number | null = null;
  private drawn: Flight[] = [];
  private reduced = false;
  private stale = true;
  /** The canvas is empty. */
  private clean = false;
  private sightKey = '';
  /** The messages that need a label from this frame on: the last few get one. */
  private toSay: Flight[] = [];

  constructor(
    private readonly log: MessageSource,
    private readonly painter: Painter,
    shadows: HTMLElement,
    private readonly hooks: AnimatorHooks,
  ) {
    this.mirror = new Mirror(shadows);
  }

  setFocus(flow: number | null): void {
    if (this.focus === flow) return;
    this.focus = flow;
    for (const flight of this.flights.values()) {
      const focused = flow !== null && flight.message.flow === flow;
      if (focused === flight.focused) continue;
      flight.focused = focused;
      flight.lit = false;
      flight.lit = flight.focused && this.mayLight();
      flight.hop = hopOf(flight.message, flight.focused);
      flight.shadow.dataset['focused'] = String(flight.focused);
    }
    this.stale = true;
  }

  setChosen(message: number | null): void {
    this.chosen = message;
    this.stale = true;
  }

  /** The camera has moved, so a label may now cover something. */
  look(viewport: Viewport): void {
    const key = `${viewport.unit} ${viewport.stage.w} ${viewport.stage.h}`;
    if (key !== this.sightKey) this.labels.clear();
    this.sightKey = key;
    this.painter.look(viewport);
    this.stale = true;
  }

  restyle(): void {
    this.painter.restyle();
    this.stale = true;
  }

  /** The layout has changed: messages continue on their new routes. */
  reroute(): void {
    this.labels.clear();
    this.glows.clear();
    for (const flight of [...this.flights.values()]) {
      const { message } = flight;
      const route = this.hooks.route(message.source, message.target);
      if (!route || route.length < 2) {
        this.remove(flight);
        continue;
      }
      flight.route = route;
      flight.course = courseOf(message, this.log, () => this.hooks.cutAt(message.source, message.target, route), route.length);
    }
    this.stale = true;
  }

  /** Drops all moving messages; the next frame draws those in flight at its instant. */
  reset(): void {
    for (const flight of this.flights.values()) this.mirror.hide(flight.shadow);
    this.flights.clear();
    this.glows.clear();
    this.labels.clear();
    this.lastNs = -1;
    this.stale = true;
  }

  /** The messages at a point of the stage: one, or all of a packet. */
  at(x: number, y: number): MessageView[] {
    const reach = 20 * this.painter.viewport.px;
    let best: Flight | undefined;
    let least = reach;
    for (const flight of this.drawn) {
      const far = Math.hypot(flight.spot.x - x, flight.spot.y - y) - (flight.focused ? 4 : 0);
      if (far <= least) [best, least] = [flight, far];
    }
    return best ? best.packet.map((flight) => flight.message) : [];
  }

  /** Returns how many milliseconds the next frame can wait. */
  frame(ns: number, wallMs: number): number {
    this.draw(ns, wallMs);
    return this.flights.size > 0 || this.labels.list.length > 0 ? 0 : CALM_MS;
  }

  private draw(ns: number, wallMs: number): void {
    this.reduced = this.hooks.reduced();
    const moved = ns !== this.lastNs;
    if (this.lastNs < 0) for (const message of this.log.inFlight(ns)) this.launch(message, ns, null);
    else if (ns > this.lastNs) this.launchAll(this.log.sentBetween(this.lastNs, ns), ns, 0);
    else if (ns < this.lastNs) this.launchAll(this.log.endedBetween(ns, this.lastNs), ns, 1);
    this.lastNs = ns;
    for (const flight of this.toSay.slice(-MAX_SAID)) this.say(flight, shortLabel(flight.message.label), PROTOCOLS[flight.message.protocol].colour);
    this.toSay = [];
    // While time is paused, messages are not drawn again; labels stay visible.
    const idle = !moved && !this.stale && this.glows.list.length === 0 && !this.labels.list.some((label) => label.ageMs < LABEL_COMES_MS);
    let changed = !idle;
    for (const flight of this.flights.values()) if (this.move(flight, ns, wallMs, moved)) changed = true;
    if (!changed || (this.flights.size === 0 && this.clean && this.labels.list.length === 0 && this.glows.list.length === 0)) return;
    this.glows.frame(wallMs);
    this.labels.frame(moved || this.labels.list.some((label) => label.ageMs < LABEL_COMES_MS) ? wallMs : 0);
    this.stale = false;
    this.paint();
    this.clean = this.flights.size === 0 && this.glows.list.length === 0 && this.labels.list.length === 0;
  }

  private launchAll(messages: MessageView[], ns: number, from: number): void {
    const rests = this.flights.size === 0 && this.hooks.resting?.();
    let made = 0;
    for (const message of messages) {
      if (message.quiet && rests) continue;
      const focused = this.focus !== null && message.flow === this.focus;
      if (message.quiet || (!focused && (made >= MAX_NEW || this.flights.size >= MOST))) this.pulse(message);
      else {
        made += 1;
        this.launch(message, ns, from);
      }
    }
  }

  /** `from`: the share of the route where it appears; null: at its current position. */
  private launch(message: MessageView, ns: number, from: number | null): void {
    if (this.flights.has(message.id) || (from === null && message.quiet)) return;
    const route = this.hooks.route(message.source, message.target);
    this.hooks.observer?.('drawn', message, ns);
    if (!route || route.length < 2) {
      this.glow(message, message.quiet);
      return;
    }
    const focused = this.focus !== null && message.flow === this.focus;
    const spot: Spot = { x: 0, y: 0, u: 0, from: { x: 0, y: 0 }, to: { x: 0, y: 0 }, lit: false };
    const version = this.log.outcome(message.id);
    const course = courseOf(message, this.log, () => this.hooks.cutAt(message.source, message.target, route), route.length);
    const flight: Flight = {
      message,
      route,
      course,
      version,
      focused,
      spot,
      hop: hopOf(message, focused),
      lit: focused && this.mayLight(),
      u: from === null ? progress(course, ns).u : Math.min(from, course.lostNs === null ? 1 : course.at),
      along: 0,
      count: message.count,
      lostMs: 0,
      waiting: false,
      angle: 0,
      packet: [],
      shadow: this.mirror.show(message, focused, spot),
      being: 'moving',
    };
    flight.packet = [flight];
    this.flights.set(message.id, flight);
    if (focused && message.label && from !== 1) this.toSay.push(flight);
  }

  /** Whether it looks different from before. */
  private move(flight: Flight, ns: number, wallMs: number, moved: boolean): boolean {
    const before = flight.u;
    const { message, route, spot } = flight;
    const version = this.log.outcome(message.id);
    if (version !== flight.version) {
      flight.version = version;
      flight.course = courseOf(message, this.log, () => this.hooks.cutAt(message.source, message.target, route), route.length);
    }
    const { u, being } = progress(flight.course, ns);
    flight.u = follow(flight.u, being === 'arrived' ? 1 : u, wallMs, HOP_MS);
    this.put(flight);
    flight.waiting = being === 'waiting' && flight.u === u;
    if (being === 'unsent' && flight.u <= 0) this.remove(flight);
    else if (being === 'arrived' && flight.u >= 1) this.arrive(flight, ns);
    else if (being === 'lost' && Math.abs(flight.u - u) < 0.01) this.lose(flight, ns, moved ? wallMs : 0);
    else if (flight.lostMs > 0) flight.lostMs = 0;
    const seen = flight.lostMs > 0 ? 'lost' : flight.waiting ? 'waiting' : 'moving';
    if (flight.being !== seen) flight.shadow.dataset['being'] = flight.being = seen;
    spot.lit = flight.lit;
    return flight.u !== before || moved;
  }

  private put(flight: Flight): void {
    const { route, spot } = flight;
    const { unit, x, y } = this.painter.viewport;
    const eased = this.reduced && flight.course.lostNs === null ? 0.5 : ease(flight.u);
    const place = placeAt(route, eased);
    spot.u = eased;
    spot.x = x + place.x * unit;
    spot.y = y + place.y * unit;
    const [first, last] = [route.points[0]!, route.points.at(-1)!];
    spot.from.x = x + first.x * unit;
    spot.from.y = y + first.y * unit;
    spot.to.x = x + last.x * unit;
    spot.to.y = y + last.y * unit;
    flight.angle = place.angle;
    flight.along = eased * route.length * unit;
  }

  private lose(flight: Flight, ns: number, wallMs: number): void {
    if (flight.lostMs === 0) this.hooks.observer?.('lost', flight.message, ns);
    if (flight.lostMs === 0 && flight.focused) {
      const reason = this.log.outcome(flight.message.id)?.reason ?? '';
      this.say(flight, this.hooks.lost(reason), '--red');
    }
    flight.lostMs += Math.max(wallMs, flight.lostMs === 0 ? 1 : 0);
    if (flight.lostMs > LOST_MS) this.remove(flight);
  }

  private arrive(flight: Flight, ns: number): void {
    const { message, route, focused, lit } = flight;
    this.hooks.observer?.('arrived', message, ns);
    this.glow(message, !focused);
    if (lit) this.glows.way(route, PROTOCOLS[message.protocol].colour);
    this.remove(flight);
  }

  private paint(): void {
    const { painter } = this;
    painter.begin(this.places(), this.labels.list);
    for (const glow of this.glows.list) painter.glow(glow);
    const stopped: Flight[] = [];
    for (const flight of this.flights.values()) {
      if (flight.lit && flight.lostMs === 0) painter.trail(flight.route, this.reduced ? 1 : flight.spot.u, flight.message.protocol);
      if (flight.lostMs === 0) stopped.push(flight);
    }
    const bursts = burstsOf(stopped, NEAR_PX * painter.viewport.px);
    this.drawn = [];
    for (const [flight, packet] of bursts) {
      flight.packet = packet;
      this.drawn.push(flight);
    }
    this.drawn.sort((a, b) => Number(a.focused) - Number(b.focused));
    for (const flight of this.drawn) this.paintOne(flight);
    for (const flight of this.flights.values()) {
      if (flight.lostMs === 0) continue;
      painter.breaks(flight.spot.x, flight.spot.y, flight.message.protocol, flight.lostMs / LOST_MS);
      flight.packet = [flight];
      this.drawn.push(flight);
    }
    for (const label of this.labels.list) painter.label(label);
  }

  /** The area to draw in: whole routes, so that the canvas keeps its size while messages move. */
  private *places(): Generator<Box> {
    for (const flight of this.flights.values()) yield flight.route.bounds;
    for (const { box, route } of this.glows.list) if (box ?? route) yield box ?? route!.bounds;
  }

  private paintOne(flight: Flight): void {
    const { painter } = this;
    const { message, spot, packet } = flight;
    const weight = flight.focused ? 1 : this.focus === null ? 0.9 : 0.4;
    painter.behind(this.hooks.full(), spot.x, spot.y, () => painter.glyph(spot.x, spot.y, flight.angle, message.protocol, flight.focused, weight));
    if (flight.waiting) painter.waits(spot.x, spot.y);
    let count = 0;
    for (const one of packet) count += one.count;
    if (count > 1) painter.count(spot.x, spot.y, `×${count}`, this.hooks.words());
    if (this.chosen !== null && packet.some((one) => one.message.id === this.chosen)) painter.ring(spot.x, spot.y, '--ink', 19);
  }

  private say(flight: Flight, text: string, colour: string): void {
    const words = text.length > MAX_CHARS ? `${text.slice(0, MAX_CHARS - 1)}…` : text;
    const { viewport } = this.painter;
    const w = this.painter.measure(words) + 28 * viewport.px;
    this.labels.say({ id: flight.message.id, words, colour, w, h: 28 * viewport.px }, flight.route, viewport, this.hooks.covered());
  }

  private pulse(message: MessageView): void {
    this.glow(message, true);
    const route = this.hooks.route(message.source, message.target);
    if (!route || this.reduced) return;
    this.glows.link(`${message.source} ${message.target}`, route, PROTOCOLS[message.protocol].colour);
  }

  /** Highlights the card that it reached. */
  private glow(message: MessageView, faint: boolean): void {
    const box = this.hooks.box(message.target);
    if (box) this.glows.card(message.target, box, PROTOCOLS[message.protocol].colour, faint);
  }

  private mayLight(): boolean {
    let lit = 0;
    for (const flight of this.flights.values()) if (flight.lit) lit += 1;
    return lit < MAX_LIT;
  }

  private remove(flight: Flight): void {
    this.flights.delete(flight.message.id);
    this.labels.release(flight.message.id);
    this.mirror.hide(flight.shadow);
    this.stale = true;
  }
}

function hopOf({ source, target, protocol }: MessageView, focused: boolean): string {
  return `${source} ${target} ${protocol} ${focused}`;
}
