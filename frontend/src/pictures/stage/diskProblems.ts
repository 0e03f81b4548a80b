/** Problems of a host's disk, the worst first. */
import type { HostRecord } from '../../wire';

export type DiskProblem = 'full' | 'damaged' | 'lies' | 'tears' | 'slow';

export function diskProblems(host: HostRecord): DiskProblem[] {
  const found: [DiskProblem, boolean][] = [
    ['full', host.disk_full], ['damaged', host.disk_damaged], ['lies', host.disk_lies], ['tears', host.disk_tears], ['slow', host.disk_slow_ns > 0],
  ];
  return found.filter(([, so]) => so).map(([ail]) => ail);
}
