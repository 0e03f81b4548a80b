/** What the map loads after its first screen to draw a subject. */
import '../../../text/later';

export { currentFocus } from './current.svelte';
export { default as Labels } from './Labels.svelte';
export { default as PodUse } from './PodUse.svelte';
export { default as Subject } from './Subject.svelte';
export { default as SuccessChart } from './SuccessChart.svelte';
export { useOf } from './rows';
export { workerNotes } from './workerNotes';
