/** Gives each thing of a changing list one place for a whole step, so that nothing shifts when others come or go. Pure functions. */

export interface Place<T> {
  /** That of the last thing that stands in it. */
  id: string;
  /** Undefined: it is empty now. */
  now: T | undefined;
  /** What stands in it in each version. */
  versions: (T | undefined)[];
}

/**
 * `versions`: the list at all instants of the step, in order; without any, each thing just has its own place. A thing that goes
 * leaves its place to one that comes later, if they are of one `kind`.
 */
export function placesOf<T>(
  now: readonly T[],
  versions: readonly (readonly T[] | undefined)[],
  idOf: (item: T, index: number) => string,
  kindOf: (item: T) => string = () => '',
): Place<T>[] {
  const lists = [now, ...versions].map((list) => new Map((list ?? []).map((item, index) => [idOf(item, index), item])));
  const places: { ids: string[]; kind: string }[] = [];
  for (const list of lists.toReversed()) {
    let after = -1;
    for (const [id, item] of list) {
      const isFree = ({ ids, kind }: (typeof places)[number]) =>
        kind === kindOf(item) && lists.every((each) => !each.has(id) || !ids.some((other) => each.has(other)));
      const own = places.findIndex(({ ids }) => ids.includes(id));
      const at = own >= 0 ? own : places.findIndex(isFree);
      if (at < 0) places.splice((after += 1), 0, { ids: [id], kind: kindOf(item) });
      else if (own < 0) places[at]!.ids.push(id);
      after = Math.max(after, at);
    }
  }
  return places.map(({ ids }) => {
    const [first, ...others] = lists.map((list) => ids.map((id) => list.get(id)).find((item) => item !== undefined));
    return { id: ids[0]!, now: first, versions: others };
  });
}

/** Those that may differ in size, by a key for each. Numbers of equal length take the same room. */
export function distinct<T>(versions: readonly (T | null | undefined)[]): Map<string, T> {
  return new Map(
    versions.flatMap((each) => (each ? [[JSON.stringify(each).replace(/\d\.\d+|\d/g, '0'), each] as const] : [])),
  );
}

/** The last version's axis, if that only grows from the one of `now`; otherwise `now`. */
export function widest<T>(
  now: T,
  versions: readonly (T | undefined)[],
  rangeOf: (each: T) => [from: number, to: number],
): T {
  const last = versions.at(-1);
  return last && rangeOf(last)[0] <= rangeOf(now)[0] && rangeOf(last)[1] >= rangeOf(now)[1] ? last : now;
}
