/** What the parts of a figure know about its size (`Fitted.svelte`). */
import { getContext, setContext } from 'svelte';
import { settings } from '../../settings/settings.svelte';
import { store } from '../../state/store.svelte';

const UPRIGHT_BELOW_REM = 44;

export class Fit {
  /** Pixels of the smallest type. */
  em = $state(16);
  /** Counts layouts: what measures the page depends on it. */
  layouts = $state(0);
  /** The content has turned out to be too wide. */
  tooWide = $state(false);
  /** How often the content has had to give something up to fit. */
  tightness = $state(0);
  private crowdedIn = $state('');
  private readonly occasion = $derived([store.prepared, settings.width, settings.height, settings.language].join());
  /** There is no room for all versions of this step's content at once. */
  readonly isCrowded = $derived(this.crowdedIn === this.occasion);
  /** Things stand below each other, as on a phone. */
  readonly upright = $derived(this.tooWide || (settings.width < settings.height && settings.width < UPRIGHT_BELOW_REM * settings.rem));

  giveUpRoom(): void {
    this.crowdedIn = this.occasion;
  }

  /** Those of a step's versions for which room is kept. */
  reserved<T>(versions: readonly T[]): readonly T[] {
    return this.isCrowded ? versions.slice(-1) : versions;
  }
}

export const provideFit = (fit: Fit): Fit => setContext(Fit, fit);
export const useFit = (): Fit => getContext(Fit);
