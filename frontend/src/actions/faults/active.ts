/** The active faults at the instant on the screen. */
import { subjectName } from '../../parts/names';
import { store } from '../../state/store.svelte';
import { fillWords } from '../../text/index.svelte';
import type { FaultRecord } from '../../wire';
import { amountOf, definitions } from '../../state/definitions.svelte';
import { amountText } from './requests';

export const activeFaults = (): FaultRecord[] => [...store.table('fault').values()];

/** The active fault of this name on a host, a component, or a link such as `cp-1|cp-2` (in either order). */
export function activeAt(fault: string, place: string): FaultRecord | undefined {
  return store.table('fault').get(`fault/${fault}/${place.split('|').sort().join('|')}`);
}

/** Describes a fault, for example "link cp-1 – cp-2 is slow (+250 ms)". */
export function faultText(record: FaultRecord): string {
  const definition = definitions.get(record.fault);
  if (!definition) return '';
  const title = fillWords(definition.title, { subject: subjectName(record.subject) });
  const amount = amountOf(definition);
  return amount ? `${title} (${amountText(amount, Number(record.arguments[amount.name]))})` : title;
}
