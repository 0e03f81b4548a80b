/** Names and labels in the diagram, in the page's language. */
import { componentName, fullName, shortHost } from '../../parts/names';
import { upperBound } from '../../model/timeline';
import { shortLabel } from '../../pictures/stage/words';
import { store } from '../../state/store.svelte';
import { durationText } from '../../text/format';
import { localize, t, tryText } from '../../text/index.svelte';
import type { SequenceStep } from '../../wire';
import type { FoldRow } from './layout';
import type { Lane, OutlineRow } from './outline';

/** A lifeline's name, and its host if several components have that name. */
export function headOf(id: string): { name: string; host: string } {
  const [host = '', part = ''] = id.split('/');
  const record = store.table('component').get(id);
  const name = tryText(`sequence.head.${part}`, record ? componentName(record) : part || host);
  const alike = [...store.table('component').values()].filter((other) => other.name === part).length;
  return { name, host: alike > 1 ? shortHost(host) : '' };
}

export function nameOfEnd(id: string): string {
  return fullName(id);
}

/** The text at an arrow: the message's label, preceded by the lecture's text if the message has a number. */
export function wordsOf(step: SequenceStep, number: number): string {
  const own = shortLabel(localize(step.label));
  return number ? `${t(`sequence.step.${number}` as 'sequence.step.1')} · ${own}` : own;
}

/** The text of a folded row, such as "Raft ×6 · 4.6 ms". Counts the messages sent up to an instant. */
export function foldText(row: FoldRow, ns: number): string {
  const count = upperBound(row.members.map((step) => step.t_ns), ns);
  const last = row.members[Math.max(0, count - 1)]!;
  return foldWords(row.members[0]!.protocol!, Math.max(1, count), last.arrives_ns - row.tNs);
}

export function foldWords(protocol: string, count: number, ns: number): string {
  return t(protocol === 'raft' ? 'sequence.fold.raft' : 'sequence.fold.image', { count, time: durationText(ns) });
}

export const roleName = (role: string): string => tryText(`sequence.role.${role}`, role);

export const laneName = ({ role, host }: Lane): string => `${roleName(role)} ${host}`.trim();

/** "create Pod ×3" */
export const rowText = ({ label, count }: OutlineRow): string => localize(label) + (count > 1 ? `\u00a0×${count}` : '');

/** The machine that a row is about, or how many there are. */
export function hostsText({ hosts }: OutlineRow): string {
  return hosts.length > 1 ? t('sequence.machines', { count: hosts.length }) : shortHost(hosts[0] ?? '', 15);
}
