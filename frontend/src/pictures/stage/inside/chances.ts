/** The overall probability of each of a Service's rules: a rule is only tried if none before it has matched. */
export function chances(probabilities: readonly number[]): number[] {
  let left = 1;
  return probabilities.map((probability) => {
    const chance = left * probability;
    left -= chance;
    return chance;
  });
}

/** The probability in a rule as kube-proxy computes it: 1 divided by the number of remaining endpoints. */
export function fractionOf(probability: number): string {
  const left = Math.round(1 / probability);
  return left > 1 ? `1/${left}` : '1';
}

export type Choice = 'rules' | 'even' | 'turns' | 'userspace' | 'least' | 'hash';

/** How a node chooses among a Service's endpoints. In the mode ipvs, the chain is "IPVS" and the scheduler. */
export function choiceOf(mode: string, chain: string): Choice {
  if (mode === 'iptables') return 'rules';
  if (mode !== 'ipvs') return mode === 'userspace' ? mode : 'even';
  const scheduler = chain.split(' ')[1] ?? 'rr';
  return ['rr', 'wrr'].includes(scheduler) ? 'turns' : ['sh', 'dh', 'mh'].includes(scheduler) ? 'hash' : 'least';
}
