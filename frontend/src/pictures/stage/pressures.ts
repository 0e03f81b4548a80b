/** What a node is short of, by the taints that its conditions cause. */
const CONDITIONS = { memory: 'MemoryPressure', disk: 'DiskPressure', pid: 'PIDPressure' } as const;

/** A full disk has a badge of its own. */
export function pressures(taints: readonly string[], diskFull: boolean): string[] {
  return Object.entries(CONDITIONS)
    .filter(([what]) => taints.includes(`node.kubernetes.io/${what}-pressure:NoSchedule`) && !(what === 'disk' && diskFull))
    .map(([, condition]) => condition);
}
