/** When the lanes are on the screen, and what they show. */
import { isOwn } from '../../pictures/services/services';
import { player } from '../../player/player.svelte';
import { access } from '../../state/access.svelte';
import { present } from '../../state/present.svelte';
import { store } from '../../state/store.svelte';
import type { RunAvailability } from './lanes';

/** The summary lane has been expanded into one for each Service. */
export const lanes = $state({ areOpen: false });

export const mayHaveLanes = (): boolean => !player.on && !store.prepared && access.may('why');
export const hasLanes = (): boolean =>
  mayHaveLanes() && present.all('availability').some(({ service }) => isOwn(service));
export const mayHaveStepLanes = (): boolean =>
  !!store.prepared && !!player.focus && (store.stepTables.at(-1)?.table('downtime').size ?? 0) > 0;

/** While an animation is behind the run, the records do not tell yet when an outage ends. */
export const shownAvailability = (): RunAvailability => ({
  services: present.all('availability'),
  downtimes: present.all('downtime'),
  endNs: store.live && store.isBehind ? store.ns : store.endNs,
});
