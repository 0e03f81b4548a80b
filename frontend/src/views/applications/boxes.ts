/** The boxes of owners, Pods, Services, Ingresses, claims and policies. Pure functions. */
import { border, box, line, podBox, podChip, REMOVED } from '../../pictures/figure/make';
import type { Tone } from '../../pictures/figure/tones';
import { podLook, shortPodName } from '../../pictures/stage/pods';
import { localize, t } from '../../text/index.svelte';
import type { AppRecord, Border, Box, Line, PodRecord } from '../../wire';
import type { Group } from './applications';

const MOST_LETTERS = 24;
const MOST_MISSING = 3;
const MOST_RULES = 3;
const MOST_COMPLETIONS = 8;

/** The end of a name tells a Pod from its siblings, so the middle is left out. */
export const shortened = (name: string, most = MOST_LETTERS): string => (name.length <= most ? name : `${name.slice(0, most - 7)}…${name.slice(-6)}`);
export const idOf = (record: AppRecord): string => record.address || record.id;

/** How an object is doing; nothing if it has no counts. */
export function standingOf(record: AppRecord): { tone: Tone; state: string } {
  const { desired, actual, state } = record;
  if (record.gone_ns !== null) return { tone: 'bad', state: t('apps.deleted') };
  if (record.deleting) return { tone: 'wait', state: 'Terminating' };
  if (record.role === 'service') return desired !== null && actual === 0 && state !== 'ExternalName' ? { tone: 'bad', state: t('apps.noEndpoints') } : { tone: 'pink', state: '' };
  if (record.role === 'ingress') return record.outside ? { tone: 'blue', state: '' } : { tone: 'wait', state: t('apps.noAddress') };
  if (record.role === 'claim') return { tone: state === 'Bound' ? 'ok' : state === 'Lost' ? 'bad' : 'wait', state };
  if (desired === null) return { tone: state ? 'wait' : 'plain', state };
  if (record.kind === 'Job') return { tone: state === 'Complete' ? 'ok' : state === 'Failed' ? 'bad' : 'wait', state: [state, t('apps.done', { actual, desired })].filter(Boolean).join(': ') };
  return { tone: desired === 0 ? 'unknown' : actual >= desired ? 'ok' : 'wait', state: t(actual > desired ? 'apps.surplus' : 'apps.ready', { actual, desired }) };
}

export function objectBox(record: AppRecord, fields: Partial<Box> = {}): Box {
  const { kind, name, address, gone_ns } = record;
  return box(idOf(record), shortened(name), { kind, address, ...(gone_ns === null ? {} : REMOVED), ...standingOf(record), ...fields });
}

export function ownerBox(owner: AppRecord): Box {
  const isCounted = owner.gone_ns === null && Boolean(owner.desired);
  const completions = isCounted && owner.kind === 'Job' && owner.desired! <= MOST_COMPLETIONS ? owner.desired! : 0;
  return objectBox(owner, {
    chips: Array.from({ length: completions }, (_, index) => line('', { tone: index < owner.actual ? 'ok' : 'plain' })),
    share: isCounted && completions === 0 ? Math.min(1, owner.actual / owner.desired!) : null,
    lines: owner.kind === 'CronJob' && owner.detail ? [line(owner.detail, { mono: true })] : [],
  });
}

export function serviceBox(service: AppRecord): Box {
  const texts = [service.detail || service.state, service.affinity && 'ClientIP'];
  return objectBox(service, { round: true, lines: texts.flatMap((text) => (text ? [line(text, { mono: true })] : [])) });
}

/** `withRules`: it has no arrows that show them. */
export function ingressBox(ingress: AppRecord, withRules: boolean): Box {
  const rules = ingress.routes.slice(0, MOST_RULES).map(({ rule, service }) => line(`${rule} → ${service}`));
  return objectBox(ingress, { symbol: 'globe', lines: withRules ? rules : ingress.outside ? [line(ingress.outside, { mono: true })] : [] });
}

export const claimBox = (claim: AppRecord): Box => objectBox(claim, { kind: t('apps.claim') });

export function volumeBox({ outside, detail }: AppRecord): Box {
  const address = `object:object/persistentvolumes//${outside}`;
  return box(address, shortened(outside, 14), { kind: `${t('apps.volume')} ${detail}`, symbol: 'disk', tone: 'orange', address });
}

export function livePodBox(pod: PodRecord, withNode = false): Box {
  const drawn = podBox(pod, withNode && pod.node ? { kind: pod.node } : {});
  const restarts = pod.restarts > 0 ? [line(t('apps.restarts', { count: pod.restarts }))] : [];
  return { ...drawn, title: shortened(localize(drawn.title)), tone: podLook(pod) === 'done' ? 'blue' : drawn.tone, lines: [...drawn.lines, ...restarts] };
}

export function gonePodBox(pod: AppRecord): Box {
  const { app, suffix } = shortPodName(pod);
  return objectBox(pod, { kind: '', title: shortened(suffix ? `${app}-${suffix}` : app) });
}

/** An outline for each Pod that an owner wants and does not have. */
export function missingBoxes({ owner, pods }: Group): Box[] {
  if (!owner?.desired || owner.kind === 'Job' || owner.deleting) return [];
  const count = owner.desired - pods.filter(({ terminating, phase }) => !terminating && phase !== 'Failed').length;
  return Array.from({ length: Math.max(0, Math.min(count, MOST_MISSING)) }, (_, index) => box(`${owner.id} ${index}`, 'Pod', { state: t('apps.missing'), tone: 'wait', missing: true }));
}

/** If not all fit, those that do not run come first. */
export function chipsOf(pods: readonly PodRecord[], most: number, named: boolean): Line[] {
  const shown = pods.length <= most ? pods : [...pods].sort((a, b) => Number(podLook(a) === 'running') - Number(podLook(b) === 'running')).slice(0, most - 1);
  const chips = shown.map((pod) => ({ ...podChip(pod, false), text: named ? shortPodName(pod).suffix : '' }));
  return shown.length < pods.length ? [...chips, line(`+${pods.length - shown.length}`)] : chips;
}

/** Policies add up, so one border stands for all that select the same Pods. One that allows nothing is solid and red. */
export function policyBorder(id: string, policies: readonly AppRecord[], items: Border['items']): Border {
  const directions = (['admits', 'reaches'] as const).filter((direction) => policies.some((policy) => policy[direction] !== null));
  const rules = directions.map((direction) => policies.flatMap((policy) => policy[direction] ?? []).map(localize));
  const notes = directions.map((direction, index) => {
    const all = rules[index]!;
    return all.length === 0 ? t(`apps.${direction}Nothing`) : t(`apps.${direction}`, { rules: [...all.slice(0, MOST_RULES), ...(all.length > MOST_RULES ? ['…'] : [])].join(', ') });
  });
  const isOpen = rules.some((all) => all.length > 0);
  const first = policies.findLast(({ admits, reaches }) => admits?.length || reaches?.length) ?? policies[0]!;
  const title = `NetworkPolicy ${shortened(first.name, 18)}${policies.length > 1 ? ` +${policies.length - 1}` : ''}`;
  return border(id, title, items, { note: notes.join('; '), tone: isOpen ? 'violet' : 'bad', dashed: isOpen, address: first.address });
}
