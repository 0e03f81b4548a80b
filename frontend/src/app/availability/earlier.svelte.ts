/** How the Services fared in the run that the branch on the screen has left, so that both can be seen together. */
import { store } from '../../state/store.svelte';
import type { AnyRecord } from '../../wire';
import type { RunAvailability } from './lanes';

const LOOK_MS = 5000;
/** How much of the other run is shown after its last outage. */
const AFTER_NS = 20e9;

class Earlier {
  /** Null unless a Service was down there after the fork. */
  run = $state.raw<RunAvailability | null>(null);
  readonly parent = $derived(
    store.branches.find(({ id, state }) => id === store.branch?.parent && state === 'ready')?.id ?? '',
  );
  private readonly forkedNs = $derived(store.branch?.forked_ns ?? null);

  /** For an effect. It asks again as long as an outage lasts there. */
  follow(): () => void {
    const { parent, forkedNs } = this;
    let [timer, isWanted]: [ReturnType<typeof setTimeout> | undefined, boolean] = [undefined, true];
    const look = async () => {
      const { Other } = await import('../../views/compare/other.svelte');
      const other = new Other(parent);
      await other.lookAtEnd();
      if (!isWanted) return;
      this.run = troubleIn(other.records, forkedNs!, other.ns);
      if (this.run?.downtimes.some(({ until_ns }) => until_ns === null)) timer = setTimeout(() => void look(), LOOK_MS);
    };
    if (parent && forkedNs !== null) void look();
    return () => {
      [isWanted, this.run] = [false, null];
      clearTimeout(timer);
    };
  }
}

function troubleIn(records: readonly AnyRecord[], fromNs: number, nowNs: number): RunAvailability | null {
  const downtimes = records
    .filter((each) => each.type === 'downtime')
    .filter(({ from_ns, is_starting }) => from_ns >= fromNs && !is_starting);
  if (!downtimes.some(({ state }) => state === 'down')) return null;
  const endNs = Math.min(nowNs, Math.max(...downtimes.map(({ until_ns }) => (until_ns ?? nowNs) + AFTER_NS)));
  return { services: records.filter((each) => each.type === 'availability'), downtimes, endNs };
}

export const earlier = new Earlier();
