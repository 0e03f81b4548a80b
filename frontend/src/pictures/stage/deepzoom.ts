/**
 * Connects the camera with opened cards: opening a card zooms to it, closing it returns to the previous view, and zooming in
 * until a card fills more than half of the stage opens it.
 */
import { untrack } from 'svelte';
import { route } from '../../state/route.svelte';
import { camera } from './camera.svelte';
import type { Box, StageLayout } from './layout';
import { goUp, open, type Opened, pathTo } from './opened.svelte';
import type { PodPlace } from './pods';

const WIDE = 0.55;
/** On a phone a worker has half of the width from the start, and people zoom in to read it. */
const UPRIGHT_WIDE = 1.3;

export class DeepZoom {
  private was = false;

  constructor(
    private readonly boxOf: (what: Opened) => Box | null,
    private readonly layout: () => StageLayout,
    private readonly pods: () => readonly PodPlace[],
  ) {
    camera.onNearer = (x, y) => this.nearer(x, y);
    camera.onAway = () => goUp();
  }

  /** Runs in an effect: moves the camera to the opened card. */
  follow(): void {
    const what = route.open;
    void [camera.pixels.w, camera.pixels.h, this.layout()];
    untrack(() => {
      if (what && !this.was) camera.before = camera.held ? null : camera.here;
      camera.held = what !== null;
      const outermost = pathTo(what)[0];
      const box = outermost && this.boxOf(outermost);
      if (box) camera.fly(camera.spotOn(box));
      else if (!what && this.was) camera.fly(camera.before);
      this.was = what !== null;
    });
  }

  private nearer(x: number, y: number): void {
    const holds = (box: Box) => x >= box.x && x <= box.x + box.w && y >= box.y && y <= box.y + box.h;
    const share = camera.pixels.w < camera.pixels.h ? UPRIGHT_WIDE : WIDE;
    const wide = (box: Box) => box.w * camera.unit > share * camera.pixels.w && holds(box);
    const layout = this.layout();
    const pod = this.pods().find(wide);
    const component = [...layout.components.values()].find(wide);
    const host = layout.hosts.find((box) => !['client', 'load-balancer', 'outside'].includes(box.look) && wide(box));
    const what: Opened | null = pod
      ? { kind: 'pod', id: pod.pod.uid }
      : component
        ? { kind: 'component', id: component.id }
        : host
          ? { kind: 'host', id: host.name }
          : null;
    if (!what) return;
    // Closing returns to a zoom at which the card fills less than half of the stage, so that it does not open again.
    const here = camera.here;
    open(what);
    camera.before = here && { ...here, zoom: Math.max(1, here.zoom * 0.72) };
    this.was = true;
  }
}
