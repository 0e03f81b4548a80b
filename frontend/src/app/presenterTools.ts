import { presentation } from '../settings/presentation.svelte';
import { settings } from '../settings/settings.svelte';
import { store } from '../state/store.svelte';

/** Whether a presenter's tools stand in the row of a story's steps, where they cover neither picture nor sentence. */
export const toolsAreInStrip = (): boolean =>
  presentation.on && presentation.hasControls && store.tellsStories && !settings.phone && !settings.upright;
