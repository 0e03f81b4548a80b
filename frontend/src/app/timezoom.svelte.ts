/** How much of the run the timeline shows, up to the present. */
import { type Window, windowOf } from '../model/timebar';
import { present } from '../state/present.svelte';
import { store } from '../state/store.svelte';
import { earlier } from './availability/earlier.svelte';

const RECENT_NS = 180e9;
const NEAREST_NS = 20e9;
const STEP = 1.25;
/** The last minutes grow up to this length, so that they have the latest crash and this much before it. */
const [WITH_CRASH_NS, BEFORE_CRASH_NS] = [900e9, 20e9];

class TimeZoom {
  /** null: the whole run. */
  lengthNs = $state<number | null>(RECENT_NS);

  private readonly crashNs = $derived(present.all('consequence')[0]?.began_ns ?? Infinity);
  /** It always includes the instant on the screen. */
  private readonly wanted = $derived.by(() => {
    const end = Math.max(store.endNs, store.ns, earlier.run?.endNs ?? 0);
    const sinceCrash = end - Math.min(this.crashNs, earlier.run ? (store.branch?.forked_ns ?? end) : Infinity) + BEFORE_CRASH_NS;
    const length = this.lengthNs === RECENT_NS && sinceCrash <= WITH_CRASH_NS ? Math.max(RECENT_NS, sinceCrash) : this.lengthNs;
    return windowOf(store.horizonNs, end, length === null ? null : Math.max(length, end - store.ns + (this.lengthNs ?? 0) / 8));
  });
  private readonly fromNs = $derived(this.wanted.fromNs);
  private readonly toNs = $derived(this.wanted.toNs);
  /** It moves in steps, so that marks stay in place between two of them. */
  readonly window: Window = $derived({ fromNs: this.fromNs, toNs: this.toNs });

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
