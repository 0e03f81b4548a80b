/** The clock's settings. A new value is shown before the server confirms it, so that quick key presses count. */
import { Latest } from '../inspector/faults/latest';
import { api } from '../state/api';
import { store } from '../state/store.svelte';
import type { ControlRequest, PaceMode } from '../wire';
import { attempt } from '../actions/actions';

class ClockSetting<T> {
  private chosen = $state<{ value: T } | null>(null);
  private readonly latest = new Latest();

  constructor(
    private readonly confirmed: () => T,
    private readonly request: (value: T) => ControlRequest,
  ) {}

  get value(): T {
    return this.chosen ? this.chosen.value : this.confirmed();
  }

  async choose(value: T): Promise<void> {
    this.chosen = { value };
    await this.latest.send(async () => {
      const pace = await attempt(api.control(this.request(value)));
      if (pace) store.setPace(pace);
    });
    this.chosen = null;
  }
}

/** The choices of the menu: the cinematic pace follows the story, or shows every message. */
export type PaceChoice = PaceMode | 'messages';
export const paceChoice = new ClockSetting<PaceChoice>(
  () => (store.pace.mode === 'cinematic' && store.pace.every_message ? 'messages' : store.pace.mode),
  (choice) => ({ action: 'mode', mode: choice === 'messages' ? 'cinematic' : choice, every_message: choice === 'messages' }),
);
export const paceFactor = new ClockSetting<number>(() => store.pace.factor, (factor) => ({ action: 'factor', factor }));
