/**
 * The column next to the view: the panel with details of the selection, or the fault panel. It never covers the view; if
 * the window is too narrow for both, it is only there while it is needed.
 */
import { access } from '../state/access.svelte';
import { faultPanel } from '../state/panel.svelte';
import { route, type ViewName } from '../state/route.svelte';
import { settings } from '../settings/settings.svelte';
import { player } from '../player/player.svelte';
import { presentation } from '../settings/presentation.svelte';

/** Minimum width, in units, for a view with the panel next to it. */
const WIDTHS: Partial<Record<ViewName, number>> = { overview: Infinity, stage: 1500, applications: 1900, pictures: Infinity, terminal: Infinity };
const WIDTH = 1720;
/** Minimum width for the stage, a view and the panel in a row. */
const THREE = 1880;
/** Selections that a view shows itself, so that the panel does not have to. */
const TOLD: Partial<Record<ViewName, readonly string[]>> = {
  scheduling: ['decision'], sequence: ['flow'], objects: ['object', 'pod', 'host'],
};

class Side {
  /** Opened with its button although the window is narrow. */
  private pinned = $state(false);

  readonly two = $derived(settings.beside && !route.isCluster && !route.isExercises && access.may('pictures') && !presentation.on && settings.roomForTwo);
  private readonly roomy = $derived(settings.units >= (this.two ? THREE : (WIDTHS[route.view] ?? WIDTH)));
  private readonly asked = $derived.by(() => {
    if (route.choice === null || route.choice === player.chosen || TOLD[route.view]?.includes(route.choice.kind)) return false;
    // In a picture of the cluster only the panel shows what was clicked.
    return settings.panel || route.isCluster || route.view === 'exercise' || this.two;
  });
  /** The view already shows everything that the panel would. */
  readonly isInView = $derived(route.view === 'explain' || route.view === 'check' || (route.view === 'objects' && !this.asked));
  readonly panel = $derived(!faultPanel.open && !this.isInView && (!route.isExercises || (route.view === 'exercise' && route.choice !== null)) && access.may('pictures') && (this.asked || (!presentation.on && !player.on && !(settings.phone && access.follows) && (this.pinned || (settings.panel && this.roomy)))));
  /** Below the view, when stage and view are side by side and there is no room for a third column. */
  readonly under = $derived(this.two && settings.units < THREE);

  toggle(): void {
    if (!this.panel) {
      settings.panel = true;
      this.pinned = !this.roomy;
      faultPanel.open = false;
      return;
    }
    settings.panel = this.pinned = false;
    if (this.asked) route.choose(null);
  }
}

export const side = new Side();
