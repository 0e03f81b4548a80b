/** Where the subject on the screen is: that part of the stage gets the space. */
import type { Choice } from '../../state/route.svelte';
import type { HostRecord, PodRecord } from '../../wire';

export type Subject = 'workers' | 'control-plane' | null;

/** The host of what is selected or marked; "" if it has none. */
export function hostOfChoice(choice: Choice | null, podOf: (uid: string) => PodRecord | undefined): string {
  if (choice?.kind === 'pod') return podOf(choice.id)?.node ?? '';
  return choice?.kind === 'host' || choice?.kind === 'component' ? choice.id.split('/')[0]! : '';
}

/** The workers get the space only if nothing of the control plane is among the subjects. */
export function subjectOf(roles: readonly (HostRecord['role'] | undefined)[]): Subject {
  if (roles.includes('control-plane') || roles.includes('etcd')) return 'control-plane';
  return roles.includes('worker') ? 'workers' : null;
}
