/** The groups of a partition. */

export const SIDES = ['A', 'B', 'C'] as const;

/** The hosts of each group, without empty groups. Unassigned hosts are in the first group. */
export function groupsOf(hosts: readonly string[], sides: Readonly<Record<string, number>>): string[][] {
  return SIDES.map((_, side) => hosts.filter((host) => (sides[host] ?? 0) === side)).filter((group) => group.length > 0);
}
