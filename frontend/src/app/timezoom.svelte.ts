/** How much of the run the timeline shows, up to the present. */
import { store } from '../state/store.svelte';

const RECENT_NS = 180e9;
const NEAREST_NS = 20e9;
const STEP = 1.25;

class TimeZoom {
  /** null: the whole run. */
  lengthNs = $state<number | null>(RECENT_NS);

  private get allNs(): number {
    return Math.max(store.endNs, store.ns) - store.horizonNs;
  }

  get whole(): boolean {
    return this.lengthNs === null || this.lengthNs >= this.allNs;
  }

  /** Whether the run is longer than the last minutes. */
  get long(): boolean {
    return this.allNs > RECENT_NS;
  }

  /** Zooms out by this many steps; negative: in. */
  by(steps: number): void {
    const next = Math.min(this.lengthNs ?? this.allNs, this.allNs) * STEP ** steps;
    this.lengthNs = next >= this.allNs ? null : Math.max(NEAREST_NS, next);
  }

  toggle(): void {
    this.lengthNs = this.whole ? RECENT_NS : null;
  }
}

export const timeZoom = new TimeZoom();
