/** The share of a Service's requests that can succeed, over time. Pure functions. */

export interface Reading {
  t: number;
  /** In per cent. Null: it is not known. */
  success: number | null;
}

/** A piece of the line, from 0 to 100 across. `before`: the height from which it has come. */
export interface Piece {
  from: number;
  to: number;
  success: number;
  before: number;
}

export function piecesOf(readings: readonly Reading[], fromNs: number, nowNs: number): Piece[] {
  const x = (ns: number) => Math.max(0, (100 * (Math.min(ns, nowNs) - fromNs)) / (nowNs - fromNs));
  const changes = readings.filter(({ t, success }, at) => t <= nowNs && success !== readings[at - 1]?.success);
  return changes.flatMap(({ t, success }, at) => {
    const endNs = changes[at + 1]?.t ?? Infinity;
    if (success === null || endNs <= fromNs) return [];
    const before = t > fromNs ? (changes[at - 1]?.success ?? success) : success;
    return [{ from: x(t), to: x(endNs), success, before }];
  });
}
