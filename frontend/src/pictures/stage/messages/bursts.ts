/** Messages that follow each other closely on the same link are drawn as one packet with their number. */

/** Fewer messages than this are drawn separately. */
const LEAST = 3;

export interface Mover {
  /** Sender, receiver and protocol. */
  hop: string;
  /** Pixels along the route. */
  along: number;
  count: number;
}

/** For each message: the one that represents it (itself if it is drawn), and how many that one represents. */
export function burstsOf<T extends Mover>(movers: readonly T[], nearPx: number): Map<T, T[]> {
  const hops = new Map<string, T[]>();
  for (const mover of movers) {
    const list = hops.get(mover.hop);
    if (list) list.push(mover);
    else hops.set(mover.hop, [mover]);
  }
  const found = new Map<T, T[]>();
  for (const list of hops.values()) {
    if (list.length < LEAST) {
      for (const mover of list) found.set(mover, [mover]);
      continue;
    }
    list.sort((a, b) => b.along - a.along);
    let from = 0;
    for (let i = 1; i <= list.length; i += 1) {
      // A packet has a maximum length; otherwise a whole stream would be one packet.
      if (i < list.length && list[from]!.along - list[i]!.along <= nearPx) continue;
      const packet = list.slice(from, i);
      if (packet.length < LEAST) for (const mover of packet) found.set(mover, [mover]);
      else found.set(packet[packet.length >> 1]!, packet);
      from = i;
    }
  }
  return found;
}
