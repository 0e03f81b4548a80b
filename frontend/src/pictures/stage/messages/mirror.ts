/**
 * Invisible elements for what the canvas shows, so that tests and measurements can read it: one per message, with its ends,
 * protocol and flow; `spot` is its position on the stage in pixels.
 */
import type { MessageView } from '../../../wire';

export interface Spot {
  x: number;
  y: number;
  /** The share of its route. */
  u: number;
  /** The ends of the route. */
  from: { x: number; y: number };
  to: { x: number; y: number };
  /** Whether the route behind it is highlighted. */
  lit: boolean;
}

export type Shadow = HTMLElement & { spot: Spot };

export class Mirror {
  private readonly pool: Shadow[] = [];

  constructor(private readonly place: HTMLElement) {}

  show(message: MessageView, focused: boolean, spot: Spot): Shadow {
    const shadow = this.pool.pop() ?? (document.createElement('i') as unknown as Shadow);
    const { dataset } = shadow;
    dataset['message'] = String(message.id);
    dataset['protocol'] = message.protocol;
    dataset['flow'] = String(message.flow);
    dataset['source'] = message.source;
    dataset['target'] = message.target;
    dataset['focused'] = String(focused);
    dataset['being'] = 'moving';
    shadow.spot = spot;
    this.place.append(shadow);
    return shadow;
  }

  hide(shadow: Shadow): void {
    shadow.remove();
    if (this.pool.length < 400) this.pool.push(shadow);
  }
}
