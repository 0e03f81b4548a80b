/** How the parts of a report are named, coloured and grouped. */
import type { CheckCellView, CheckReportView, DisplayText, EffectView, FindingView, UncheckedView } from '../../wire';
import type { Chosen } from './checking.svelte';

const EFFECT_HUES: Record<EffectView['state'], string> = {
  ok: 'ok',
  ends: 'ok',
  'not-tried': 'muted',
  'stand-in': 'muted',
  unknown: 'muted',
  partly: 'amber',
  stuck: 'violet',
  needs: 'red-ink',
  down: 'red-ink',
};
const SEVERITY_HUES: Record<FindingView['severity'], string> = { error: 'red-ink', warning: 'amber', note: 'blue' };

export const hueOf = ({ state }: EffectView): string => `var(--${EFFECT_HUES[state]})`;
export const findingHue = ({ severity, accepted }: FindingView): string =>
  `var(--${accepted ? 'muted' : SEVERITY_HUES[severity]})`;

/** Returns the name in "namespace/name" or "namespace/Kind/name", with the namespace if `others` have another. */
export function nameAmong(key: string, others: readonly string[]): string {
  const parts = key.split('/');
  const isAlone = parts[0] === '' || others.every((each) => each.startsWith(`${parts[0]}/`) || each.startsWith('/'));
  return isAlone ? parts.at(-1)! : `${parts[0]}/${parts.at(-1)}`;
}

/** Returns the name of a row in the grid. An Ingress or route is named with its kind. */
export function rowName(key: string, others: readonly string[]): string {
  return [...key.split('/').slice(1, -1), nameAmong(key, others)].join(' ');
}

interface UncheckedGroup {
  reason: DisplayText;
  parts: UncheckedView[];
  commands: string[];
}

/** Groups the unchecked parts that have the same reason. */
export function byReason(unchecked: readonly UncheckedView[]): UncheckedGroup[] {
  const groups = new Map<string, UncheckedGroup>();
  for (const part of unchecked) {
    const key = JSON.stringify(part.reason);
    const group = groups.get(key) ?? { reason: part.reason, parts: [], commands: [] };
    groups.set(key, group);
    group.parts.push(part);
    if (part.command && !group.commands.includes(part.command)) group.commands.push(part.command);
  }
  return [...groups.values()];
}

/** Groups the findings by cause, keeping their order. */
export function byCause(findings: readonly FindingView[]): FindingView[][] {
  const causes = new Set(findings.map(({ cause }) => cause));
  return [...causes].map((cause) => findings.filter((each) => each.cause === cause));
}

export interface Shown {
  finding?: FindingView;
  place?: { service: string; column: number; cell: CheckCellView };
}

/** Returns what the panel shows, which is the worst finding if nothing is chosen. */
export function shownIn({ rows, findings }: CheckReportView, chosen: Chosen | null): Shown {
  if (chosen && 'service' in chosen) {
    const cell = rows.find(({ service }) => service === chosen.service)?.cells[chosen.column];
    if (cell) return { finding: findings.find(({ number }) => number === cell.finding), place: { ...chosen, cell } };
  }
  const isChosen = ({ cause, subject, aspect }: FindingView) =>
    chosen !== null &&
    'cause' in chosen &&
    cause === chosen.cause &&
    subject === chosen.subject &&
    aspect === chosen.aspect;
  return { finding: findings.find(isChosen) ?? findings[0] };
}

/** Returns the length of each effect's bar. An endless effect fills its bar, and none is too short to see. */
export function sharesOf(effects: readonly EffectView[]): number[] {
  const longest = Math.max(1, ...effects.map(({ span_ns }) => span_ns ?? 0));
  const most = effects.some(({ span_ns }) => span_ns === null) ? 0.3 : 0.75;
  return effects.map(({ state, span_ns }) =>
    state === 'ok' ? 0 : span_ns === null ? 1 : Math.max(0.02, (most * span_ns) / longest),
  );
}
