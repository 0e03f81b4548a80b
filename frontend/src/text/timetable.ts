/** The presenter's clock against the lesson's timetable. Pure functions. */
import type { PartView } from '../wire';

/** Seconds that are left of the part and of the lesson; negative: over time. */
export function timeLeft(parts: readonly PartView[], part: number, usedS: number): { part: number; lesson: number } {
  const until = (end: number) => 60 * parts.slice(0, end).reduce((sum, { minutes }) => sum + minutes, 0) - usedS;
  return { part: until(part + 1), lesson: until(parts.length) };
}

export function minutesText(seconds: number): string {
  const whole = Math.floor(Math.abs(seconds));
  return `${seconds <= -1 ? '−' : ''}${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, '0')}`;
}
