/** The boxes of the control plane and of the add-ons, from the records. Pure functions. */
import { groupBy } from '../../../model/groupBy';
import { box, line, podChip } from '../../../pictures/figure/make';
import { isProxyPod, shortPodName } from '../../../pictures/stage/pods';
import { t } from '../../../text/index.svelte';
import type { Box, ComponentRecord, Line, PodRecord } from '../../../wire';
import type { Role } from '../layout/plane';
import type { Subjects } from '../subjects';
import { type Machine, toneOf } from '../troubles';
import { isHealthy } from '../workers/pods';

/** Its chips are its replicas. Its state says what is wrong, and its one line says the same in fewer words. */
export function roleBox(
  role: Role,
  machines: ReadonlyMap<string, Machine>,
  hasQuorum: boolean,
  subjects: Subjects,
): Box {
  const replicas = [...machines.values()]
    .flatMap(({ components }) => components.filter(({ name }) => name === role))
    .sort((a, b) => a.id.localeCompare(b.id));
  const machineOf = ({ host }: ComponentRecord) => machines.get(host)!;
  const tones = replicas.map((each) => toneOf(each, machineOf(each).host.up && !machineOf(each).isCutOff));
  const ailing = replicas.filter((_, at) => tones[at] !== 'ok' && tones[at] !== 'leader');
  const healthy = replicas.length - ailing.length;
  const isLeaderless =
    healthy > 0 &&
    replicas.some(({ leader }) => leader !== null) &&
    !replicas.some(({ leader }, at) => leader && (tones[at] === 'leader' || tones[at] === 'unknown'));
  const isLost = role === 'etcd' && !hasQuorum;
  const isOwnFault = (each: ComponentRecord) => each.state !== 'running' && machineOf(each).host.up;
  const wordOf = (each: ComponentRecord) => {
    const { host, isCutOff } = machineOf(each);
    return t(
      !host.up
        ? 'overview.off'
        : isCutOff
          ? 'overview.cut'
          : each.state === 'running'
            ? 'state.blocked'
            : `state.${each.state}`,
    );
  };
  const [word, other] = new Set(ailing.map(wordOf));
  const count = word ? t('overview.healthy', { healthy, count: replicas.length }) : '';
  const who =
    !word || other
      ? count
      : healthy === 0
        ? word
        : t(ailing.every(isOwnFault) ? 'overview.stateOn' : 'overview.stateOf', {
            hosts: ailing.map(({ host }) => host).join(', '),
            state: word,
          });
  const whole = isLost ? t('overview.noQuorum') : isLeaderless ? t('overview.noLeader') : '';
  // A replica that only waits for another component is not where the fault is.
  const hasFault = tones.some((tone) => tone === 'bad' || tone === 'wait');
  const faint = !subjects.hasRole(role) && !word && !whole;
  const first =
    replicas.find(({ id }) => subjects.marks.includes(`component:${id}`)) ??
    replicas.find(({ leader }) => leader) ??
    replicas[0];
  return box(role, t(`overview.${role}`), {
    symbol: role,
    faint,
    state: whole || who,
    lines: [line(whole || count)],
    chips: faint
      ? []
      : replicas.map(({ id, host }, at) => line(host, { tone: tones[at]!, address: `component:${id}` })),
    tone: healthy === 0 || isLost ? 'bad' : hasFault || whole ? 'wait' : role === 'etcd' ? 'green' : 'blue',
    address: first ? `component:${first.id}` : '',
  });
}

/**
 * One chip for each program: the Pod that is worst off. Those in trouble come first. `down`: the add-ons' Services that do
 * not answer everyone; a program without Pods has no other trace.
 */
export function addonChips(
  pods: readonly PodRecord[],
  down: readonly Line[],
  isCutOff: (pod: PodRecord) => boolean,
): Line[] {
  const programs = groupBy(
    pods.filter((pod) => !pod.owner?.startsWith('Node/') && !isProxyPod(pod)),
    (pod) => shortPodName(pod).app,
  );
  const chips = [...programs].map(([name, own]): Line => {
    const serves = (pod: PodRecord) => isHealthy(pod) && !isCutOff(pod);
    const worst = own.find((pod) => !serves(pod)) ?? own[0]!;
    const chip: Line = { ...podChip(worst), ...(isCutOff(worst) && { tone: 'bad' }) };
    return {
      ...chip,
      text: name.replace(/-controller$/, ''),
      tone: chip.tone === 'bad' && own.some(serves) ? 'wait' : chip.tone,
    };
  });
  const isExplained = chips.some(({ tone }) => tone !== 'ok');
  return [
    ...down.filter(({ tone }) => tone === 'bad' || !isExplained),
    ...chips.sort((a, b) => Number(a.tone === 'ok') - Number(b.tone === 'ok')),
  ];
}
