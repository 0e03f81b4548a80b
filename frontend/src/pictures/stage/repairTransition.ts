import { reducedMotion } from '../../settings/settings.svelte';

/** Shows a repaired link in green for a moment. */
export function fadeRepaired(_: Element) {
  return { duration: reducedMotion() ? 0 : 1100, css: (u: number) => `opacity: ${Math.min(1, u * 1.6)}; --fault: var(--ok)` };
}
