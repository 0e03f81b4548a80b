/** What the map remembers of a run, so that things keep their places and colours, also while another view is open. */
import type { Seating } from './layout/seats';
import type { Link } from './services/chain';

export class Memory {
  /** By worker. A deleted Node no longer says which zone its machine is in. */
  readonly zones = new Map<string, string>();
  /** By worker; "": the Pods without one. `room`: the space for which it was made. */
  readonly seatings = new Map<string, Seating & { room: string }>();
  /** The applications, in the order of their colours. */
  applications: readonly string[] = [];
  /** The clients of the first Service, which keep their box when their Pods are replaced. */
  clients: { of: string; link: Link } | undefined;
  /** By Service, the Services that it has ever needed. Without Pods, it needs none. */
  needs: ReadonlyMap<string, readonly string[]> = new Map();
}

let kept = { run: '', memory: new Memory() };

export function memoryOf(run: string): Memory {
  if (kept.run !== run) kept = { run, memory: new Memory() };
  return kept.memory;
}
