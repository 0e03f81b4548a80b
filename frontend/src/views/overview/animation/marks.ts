/** What a scheduling decision shows on the workers that are only chips. Pure functions. */
import type { Tone } from '../../../pictures/figure/tones';
import type { DisplayText, MomentRecord } from '../../../wire';

/** `tone`: refused by a filter, or part of a draw by lot. `points`: its score so far. `refusal`: the filter's reason. */
export interface Mark {
  tone?: Tone;
  points?: number;
  refusal?: DisplayText;
}

/** By address, while a moment of the decision is played. */
export function marksOf(moments: readonly MomentRecord[], played: MomentRecord | null): Map<string, Mark> {
  const marks = new Map<string, Mark>();
  for (const moment of moments.filter(({ time_ns }) => time_ns === played?.time_ns)) {
    for (const { node, points, text } of moment.nodes) {
      const mark = marks.get(`host:${node}`) ?? {};
      if (moment.kind === 'filter') [mark.tone, mark.refusal] = ['bad', text];
      if (moment.kind === 'lot' && moment === played) mark.tone = 'wait';
      if (moment.kind === 'score') mark.points = (mark.points ?? 0) + points;
      marks.set(`host:${node}`, mark);
    }
  }
  return marks;
}
