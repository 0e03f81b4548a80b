/** Where the lines of a story are on its time axis. Pure functions. */
import type { StoryLine } from '../wire';

type Span = Pick<StoryLine, 'start_ns' | 'end_ns'>;

/** Start and width of each line's bar, from 0 to 1. The time in which no line goes on is left out. */
export function barsOf(lines: readonly Span[]): { start: number; width: number }[] {
  const starts = new Map<Span, number>();
  let skipped = Math.min(...lines.map((line) => line.start_ns));
  let reached = skipped;
  for (const line of [...lines].sort((a, b) => a.start_ns - b.start_ns)) {
    skipped += Math.max(0, line.start_ns - reached);
    reached = Math.max(reached, line.end_ns);
    starts.set(line, line.start_ns - skipped);
  }
  const whole = reached - skipped || 1;
  return lines.map((line) => ({ start: starts.get(line)! / whole, width: (line.end_ns - line.start_ns) / whole }));
}
