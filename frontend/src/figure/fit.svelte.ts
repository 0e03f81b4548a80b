/** What the parts of a figure know about its size (`Fitted.svelte`). */
import { getContext, setContext } from 'svelte';

export class Fit {
  /** Pixels of the smallest type. */
  em = $state(16);
  /** Counts layouts: what measures the page depends on it. */
  layouts = $state(0);
  /** The room is narrow and high, as on a phone. */
  upright = $state(false);
}

export const provideFit = (fit: Fit): Fit => setContext(Fit, fit);
export const useFit = (): Fit => getContext(Fit);
