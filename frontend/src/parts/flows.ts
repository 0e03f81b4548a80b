/** A flow's title in the page's language. Commands typed at a terminal are shown unchanged. */
import { definitions } from '../state/definitions.svelte';
import { fillWords, tryText } from '../text/index.svelte';
import type { FlowRecord } from '../wire';
import { subjectName } from './names';

export function flowTitle(flow: Pick<FlowRecord, 'title' | 'what' | 'arguments'>): string {
  if (flow.what === '') return flow.title;
  const fault = definitions.get(flow.what);
  if (fault) return fillWords(fault.title, { subject: subjectName(String(flow.arguments['object'] ?? '')) });
  const args = Object.fromEntries(Object.entries(flow.arguments).map(([name, value]) => [name, typeof value === 'string' ? subjectName(value) : value]));
  return tryText(`flow.${flow.what}`, flow.title, args);
}
