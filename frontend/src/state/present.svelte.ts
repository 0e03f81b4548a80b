/** The records of the latest instant, also while the screen shows the past: the timeline is about the whole run. */
import type { RecordOf, RecordType } from '../wire';
import { store } from './store.svelte';

class Present {
  private readonly second = $derived(Math.floor(store.endNs / 1e9));
  private readonly records = $derived.by(() => {
    void [this.second, store.run];
    return store.live ? null : [...store.recording.live.all(store.playback.presentNs).values()];
  });

  all<T extends RecordType>(type: T): RecordOf<T>[] {
    return this.records
      ? this.records.filter((each): each is RecordOf<T> => each.type === type)
      : [...store.table(type).values()];
  }
}

export const present = new Present();
