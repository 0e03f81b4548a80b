/** An entry of a menu. The server defines commands (`ActionOffer`) and faults (`FaultDefinition`). */
import type { IconName } from '../../parts/icons';
import type { Need } from '../../state/access.svelte';
import type { ActionOffer, FaultRequest } from '../../wire';

/** An action of the server's catalogue, and the address of its subject. A button may know only its id. */
export type Command = Partial<ActionOffer> & { id: string; of: string };

export interface Action {
  id: string;
  label: string;
  icon: IconName;
  place: ActionOffer['place'] | 'fault' | 'more-faults';
  section?: string;
  danger?: boolean;
  /** What to know or to expect. */
  hint?: string;
  need?: Need;
  /** Its effect is one of these three. */
  command?: Command;
  faults?: FaultRequest[];
  show?: () => void;
}

/** The actions of one subject. */
export interface Group {
  key: string;
  title: string;
  actions: Action[];
}
