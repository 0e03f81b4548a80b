/** Parts of a figure with their defaults, for pictures that the page makes from records. */
import { podLook, type PodLook, podMismatch, shortPodName } from '../stage/pods';
import { t } from '../../text/index.svelte';
import type { Arrow, Border, Box, DisplayText, Line, PodRecord } from '../../wire';
import type { Tone } from './tones';

export const line = (text: DisplayText, fields: Partial<Line> = {}): Line => ({ text, tone: 'plain', mono: false, struck: false, address: '', ...fields });

export const box = (id: string, title: DisplayText, fields: Partial<Box> = {}): Box => ({
  type: 'box', id, title, kind: '', state: '', tone: 'plain', symbol: '', lines: [], chips: [], share: null, round: false, stack: 1, faint: false, missing: false, removed: false, added: false, address: '', ...fields,
});

/** What has been deleted or evicted stays in its place, dashed and crossed out. */
export const REMOVED = { missing: true, removed: true, address: '' } as const;

export const border = (id: string, title: DisplayText, items: Border['items'], fields: Partial<Border> = {}): Border => ({
  type: 'border', id, title, items, state: '', note: '', tone: 'plain', dashed: false, per_row: 1, faint: false, address: '', ...fields,
});

export const arrow = (source: string, target: string, fields: Partial<Arrow> = {}): Arrow => ({
  source, target, label: '', number: 0, count: 1, tone: 'plain', refused: false, dashed: false, thick: false, head: true, faint: false, ...fields,
});

const POD_TONES: Record<PodLook, Tone> = {
  running: 'ok', unready: 'wait', starting: 'wait', pending: 'wait', hung: 'wait', off: 'bad', failed: 'bad', terminating: 'unknown', done: 'unknown',
};

export function podTitle(pod: PodRecord): string {
  const { app, suffix } = shortPodName(pod);
  return suffix ? `${app}-${suffix}` : app;
}

/** A Pod with its real state, and what the API says if that differs. */
export function podBox(pod: PodRecord, fields: Partial<Box> = {}): Box {
  const [look, mismatch, address] = [podLook(pod), podMismatch(pod), `pod:${pod.uid}`];
  const lines = mismatch ? [line(t(pod.terminating ? 'pod.api.unnoticed' : `pod.api.${mismatch}`, { status: pod.status }), { tone: 'wait' })] : [];
  return box(address, podTitle(pod), { address, tone: POD_TONES[look], state: look === 'failed' ? pod.status : t(`pod.${look}`), lines, ...fields });
}

/** A Pod in one line, for places with many. */
export const podChip = (pod: PodRecord, named = true): Line => line(named ? podTitle(pod) : '', { tone: POD_TONES[podLook(pod)], address: `pod:${pod.uid}` });
