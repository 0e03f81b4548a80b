import type { Tone } from '../../../pictures/figure/tones';
import type { MomentRecord } from '../../../wire';

/** By address, while a decision is played: the nodes that its filters have refused, and those among which the lot is drawn. */
export function tonesOf(moments: readonly MomentRecord[], played: MomentRecord | null): Map<string, Tone> {
  const marking = moments.filter((each) => each.time_ns === played?.time_ns && (each.kind === 'filter' || (each.kind === 'lot' && each === played)));
  return new Map(marking.flatMap(({ kind, nodes }) => nodes.map(({ node }) => [`host:${node}`, kind === 'lot' ? 'wait' : 'bad'])));
}
