/** How the parts of a report are named, coloured and grouped. */
import type { CheckCellView, CheckReportView, EffectView, FindingView } from '../../wire';
import type { Chosen } from './checking.svelte';

const EFFECT_HUES: Record<EffectView['state'], string> = {
  ok: 'ok',
  ends: 'ok',
  'not-tried': 'muted',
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

/** The last part of "namespace/name" or "namespace/Kind/name"; with the namespace if `others` have another one. */
export function nameAmong(key: string, others: readonly string[]): string {
  const parts = key.split('/');
  const isAlone = parts[0] === '' || others.every((each) => each.startsWith(`${parts[0]}/`) || each.startsWith('/'));
  return isAlone ? parts.at(-1)! : `${parts[0]}/${parts.at(-1)}`;
}

/** Findings of one cause follow each other. */
export function byCause(findings: readonly FindingView[]): FindingView[][] {
  const causes = new Set(findings.map(({ cause }) => cause));
  return [...causes].map((cause) => findings.filter((each) => each.cause === cause));
}

export interface Shown {
  finding?: FindingView;
  place?: { service: string; column: number; cell: CheckCellView };
}

/** What the panel shows; without a choice, the worst finding. */
export function shownIn({ rows, findings }: CheckReportView, chosen: Chosen | null): Shown {
  if (chosen && 'service' in chosen) {
    const cell = rows.find(({ service }) => service === chosen.service)?.cells[chosen.column];
    if (cell) return { finding: findings.find(({ number }) => number === cell.finding), place: { ...chosen, cell } };
  }
  const isChosen = ({ cause, subject }: FindingView) =>
    chosen !== null && 'cause' in chosen && cause === chosen.cause && subject === chosen.subject;
  return { finding: findings.find(isChosen) ?? findings[0] };
}

/** Each one's share of a bar. What never ends fills it, and nothing is too small to see. */
export function sharesOf(effects: readonly EffectView[]): number[] {
  const longest = Math.max(1, ...effects.map(({ span_ns }) => span_ns ?? 0));
  const most = effects.some(({ span_ns }) => span_ns === null) ? 0.3 : 0.75;
  return effects.map(({ state, span_ns }) =>
    state === 'ok' ? 0 : span_ns === null ? 1 : Math.max(0.02, (most * span_ns) / longest),
  );
}
