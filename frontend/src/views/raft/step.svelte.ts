/** When the step of the scene on the screen began. */
import { untrack } from 'svelte';
import { store } from '../../state/store.svelte';
import { player } from '../../player/player.svelte';

export class StepStart {
  private readonly step = $derived(player.step?.id);
  private readonly seenNs = $derived.by(() => {
    void this.step;
    return untrack(() => store.ns);
  });

  /** If the step does not say it: when the page first showed it. Null: no scene is shown. */
  get ns(): number | null {
    return player.focus ? player.focus.since_ns || this.seenNs : null;
  }
}
