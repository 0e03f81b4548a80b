/**
 * Routes of requests to and from Pods. They start and end at the Pods' cards, or at a host's name if the host only forwards
 * them, and run along the margins of cards, the gaps between Pods and the gutters between workers.
 */
import type { Box, HostBox, StageLayout } from './layout';
import { PAD } from './layout';
import { type Point, type Route, reversed, routeOf } from './path';
import type { PodPlaces } from './pods';
import type { Router } from './routes';

/** A card's margin, which has no text. */
const MARGIN = 6;
/** Above a worker's card. */
const ABOVE = 7;
const DOT = 8;

interface End {
  host: HostBox;
  /** Null: the host itself. */
  pod: Box | null;
}

export class TrafficRoutes {
  private readonly hosts: Map<string, HostBox>;
  private pods: Map<string, Box> | undefined;
  private readonly known = new Map<string, Route | null>();

  constructor(
    private readonly layout: StageLayout,
    private readonly places: PodPlaces,
    private readonly router: Router,
  ) {
    this.hosts = new Map(layout.hosts.map((host) => [host.name, host]));
  }

  /** The route of any message. Those between components come from the router. */
  route(source: string, target: string): Route | null {
    const from = this.end(source);
    const to = this.end(target);
    if (!from && !to) return this.router.route(source, target);
    const key = `${source} ${target}`;
    let route = this.known.get(key);
    if (route === undefined) {
      const corners = from && to ? this.between(from, to) : from ? reversed(this.fromFar(target, from)) : this.fromFar(source, to!);
      route = corners.length > 1 ? routeOf(corners, 6) : null;
      this.known.set(key, route);
    }
    return route;
  }

  /** The card at which a message ends. */
  box(id: string): Box | undefined {
    const end = this.end(id);
    return end ? (end.pod ?? end.host) : this.layout.components.get(id);
  }

  /** A Pod on a worker, or a worker itself; undefined for components with their own card. */
  private end(id: string): End | undefined {
    const [name = '', part] = id.split('/');
    const host = this.hosts.get(name);
    if (!host || (host.look !== 'worker' && host.look !== 'tile') || part === 'shell') return undefined;
    const component = this.layout.components.get(id);
    if (!component) return { host, pod: part === undefined ? null : (this.podOf(name, part.split(':')[0]!) ?? null) };
    // A process without a chip on the card is a program in a container.
    const pod = component.inTile && host.look === 'worker' ? this.podOf(name, part!) : undefined;
    return pod && { host, pod };
  }

  /** The Pod of a process's name, which may end with a dot and the container's name. */
  private podOf(host: string, process: string): Box | undefined {
    return this.boxes().get(`${host}/${process}`) ?? this.boxes().get(`${host}/${process.slice(0, process.lastIndexOf('.'))}`);
  }

  private boxes(): Map<string, Box> {
    if (this.pods) return this.pods;
    const found = new Map<string, Box>();
    for (const place of this.places.places) if (place.pod.node) found.set(`${place.pod.node}/${place.pod.name}`, place);
    for (const [host, { dots }] of this.places.tiles) {
      for (const { pod, x, y } of dots) found.set(`${host}/${pod.name}`, { x: x - DOT / 2, y: y - DOT / 2, w: DOT, h: DOT });
    }
    this.pods = found;
    return found;
  }

  private between(a: End, b: End): Point[] {
    if (a.host === b.host) {
      const [out, back] = [this.toMargin(a, 'left'), this.toMargin(b, 'left')];
      // Within one row of Pods, the route is the gap above it.
      const level = a.pod && b.pod && Math.abs(a.pod.y - b.pod.y) < 1;
      return level ? [...out.slice(0, 2), ...reversed(back.slice(0, 2))] : [...out, ...reversed(back)];
    }
    const [right, left] = a.host.x < b.host.x ? (['right', 'left'] as const) : (['left', 'right'] as const);
    const out = this.toTop(a, right);
    const back = reversed(this.toTop(b, left));
    if (Math.abs(a.host.y - b.host.y) < 1) return [...out, ...back];
    const x = this.gutter(b.host);
    return [...out, { x, y: out.at(-1)!.y }, { x, y: back[0]!.y }, ...back];
  }

  /** From a component elsewhere: the same route as to a component of this worker, up to the card. */
  private fromFar(component: string, to: End): Point[] {
    const { host } = to;
    const own = this.layout.components.get(component);
    if (own?.host === host.name) return own.inTile ? [] : this.fromChip(own, to);
    const door = [...this.layout.components.values()].find((box) => box.host === host.name);
    const corners = door && this.router.corners(component, door.id);
    if (!corners) return [];
    const top = host.y - ABOVE;
    const inside = corners.findIndex(({ y }, i) => i > 0 && y > top && corners[i - 1]!.y <= top);
    if (inside < 0) return [...corners.slice(0, 1), ...reversed(this.toTop(to, 'left'))];
    const x = corners[inside]!.x;
    // Next to the host's name, where its line enters the card.
    if (!to.pod) return [...corners.slice(0, inside), { x, y: this.toMargin(to, 'left')[0]!.y }];
    return [...corners.slice(0, inside), { x, y: top }, ...reversed(this.toTop(to, x < host.x + host.w / 2 ? 'left' : 'right'))];
  }

  /** From a component of the same worker, below the chips. */
  private fromChip(chip: Box, to: End): Point[] {
    const area = this.layout.podAreas.get(to.host.name);
    if (!area || !to.pod) return [];
    const x = chip.x + chip.w / 2;
    const y = area.y - 4 * to.host.k;
    const back = reversed(this.toMargin(to, 'left'));
    const first = to.pod.y - area.y < 1;
    return [{ x, y: chip.y + chip.h }, { x, y }, ...(first ? back.slice(-2) : [{ x: back[0]!.x, y }, ...back])];
  }

  /** From a Pod to the margin of its card; for a host, from next to its name. */
  private toMargin({ host, pod }: End, side: 'left' | 'right'): Point[] {
    const tile = host.look === 'tile';
    const margin = tile ? -MARGIN / 2 : MARGIN * host.k;
    const x = side === 'left' ? host.x + margin : host.x + host.w - margin;
    if (!pod) return [{ x, y: host.y + (tile ? host.h / 2 : 20 * host.k) }];
    const middle = pod.x + pod.w / 2;
    if (tile) return [{ x: middle, y: pod.y + pod.h / 2 }, { x, y: pod.y + pod.h / 2 }];
    const y = pod.y - 4 * host.k;
    return [{ x: middle, y: pod.y }, { x: middle, y }, { x, y }];
  }

  private toTop(end: End, side: 'left' | 'right'): Point[] {
    const way = this.toMargin(end, side);
    return [...way, { x: way.at(-1)!.x, y: end.host.y - ABOVE }];
  }

  /** Between two columns of workers. */
  private gutter(host: HostBox): number {
    const half = this.layout.gutters.gap / 2;
    return host.x <= PAD + 1 ? host.x + host.w + half : host.x - half;
  }
}
