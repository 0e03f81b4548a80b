/** What is wrong with a machine's disk, GPU and clock, in a few words. Pure functions. */
import type { IconName } from '../../parts/icons';
import { durationText } from '../../text/format';
import { t } from '../../text/index.svelte';
import type { FaultRecord, HostRecord } from '../../wire';
import { type DiskProblem, diskProblems } from './diskProblems';

export interface HardwareProblem {
  kind: DiskProblem | 'gpu' | 'skew';
  text: string;
  tone: 'bad' | 'wait';
  icon: IconName;
}

export function hardwareProblems(host: HostRecord, faults: ReadonlyMap<string, FaultRecord>): HardwareProblem[] {
  const skew = { sign: host.clock_skew_ns > 0 ? '+' : '−', time: durationText(Math.abs(host.clock_skew_ns)) };
  const found = diskProblems(host).map((kind): HardwareProblem => ({
    kind,
    text: t(`hostProblem.${kind}`, { time: durationText(host.disk_slow_ns) }),
    tone: kind === 'slow' ? 'wait' : 'bad',
    icon: 'disk',
  }));
  if (faults.has(`fault/break-gpu/${host.name}`))
    found.push({ kind: 'gpu', text: t('hostProblem.gpu'), tone: 'bad', icon: 'chip' });
  if (host.clock_skew_ns) found.push({ kind: 'skew', text: t('hostProblem.skew', skew), tone: 'wait', icon: 'clock' });
  return found;
}
