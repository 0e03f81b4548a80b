/** When the lanes and the closing line are on the screen. A lesson or a scene has a caption instead of the line. */
import { isOwn } from '../../pictures/services/services';
import { player } from '../../player/player.svelte';
import { access } from '../../state/access.svelte';
import { present } from '../../state/present.svelte';
import { route } from '../../state/route.svelte';
import { store } from '../../state/store.svelte';

let dismissed = $state('');

function lineKey(): string {
  const record = store.table('consequence').get('consequence');
  return record ? `${store.run?.id} ${record.began_ns} ${record.text.en}` : '';
}

const isFree = () => route.isCluster && !player.on && !store.prepared && access.may('why');

export const hasLanes = (): boolean => isFree() && present.all('availability').some(({ service }) => isOwn(service));
export const mayHaveStepLanes = (): boolean =>
  !!store.prepared && !!player.focus && (store.stepTables.at(-1)?.table('downtime').size ?? 0) > 0;
export const hasClosingLine = (): boolean => isFree() && ![dismissed, ''].includes(lineKey());
export const dismissClosingLine = (): void => void (dismissed = lineKey());
