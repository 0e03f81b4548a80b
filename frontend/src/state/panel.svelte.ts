/** The state of the fault panel: whether it is open, its target, and whether the user is drawing a cut. */
import { route } from './route.svelte';

class FaultPanel {
  open = $state(false);
  cutting = $state(false);
  /** A host or a component. */
  target = $state('');

  toggle(): void {
    this.open = !this.open;
  }

  /** Lines are drawn on the Machines. */
  cut(): void {
    this.cutting = !this.cutting;
    if (this.cutting && (route.view !== 'stage' || route.open)) route.set({ view: 'stage', choice: route.choice, open: null });
  }
}

export const faultPanel = new FaultPanel();
