/** The lecture's sixteen messages in order, with sender and receiver, and which of them to highlight. Pure functions. */

export type End = 'kubectl' | 'api' | 'etcd' | 'scheduler' | 'kubelet' | 'runtime';

export const ENDS: readonly (readonly [End, End])[] = [
  ['kubectl', 'api'],
  ['api', 'api'],
  ['api', 'etcd'],
  ['etcd', 'api'],
  ['api', 'kubectl'],
  ['scheduler', 'api'],
  ['api', 'scheduler'],
  ['scheduler', 'scheduler'],
  ['scheduler', 'api'],
  ['api', 'etcd'],
  ['kubelet', 'api'],
  ['api', 'kubelet'],
  ['kubelet', 'runtime'],
  ['runtime', 'kubelet'],
  ['kubelet', 'api'],
  ['api', 'etcd'],
];

/** Watches that were opened before the Pod was created. Each is shown after the message that precedes it in the lecture. */
export const OPENED_BEFORE = [6, 11];

/** How many messages were sent, counted from the first one up to the first gap. `happened`: whether a message was sent. */
export function reached(happened: (number: number) => boolean): number {
  let count = 0;
  while (count < ENDS.length && (happened(count + 1) || (OPENED_BEFORE.includes(count + 1) && count > 0 && happened(count + 2)))) count += 1;
  return count;
}

/** The instant at which a message has covered a share of its way (`way`, 0 to 1). The watches were opened while the cluster
 * booted, so for them it is the arrival of the preceding message. */
export function instantOf(step: (number: number) => { t_ns: number; arrives_ns: number } | undefined, number: number, way: number): number | undefined {
  const before = OPENED_BEFORE.includes(number) ? step(number - 1) : undefined;
  const own = step(number);
  if (before && own && own.t_ns < before.t_ns) return before.arrives_ns;
  return own && own.t_ns + way * (own.arrives_ns - own.t_ns);
}

/** Highlights each message long enough to read it, then the next one. */
export class Pointer {
  /** The number of the highlighted message; 0: none yet. */
  at = 0;
  private litMs = 0;

  constructor(private readonly leastMs: number) {}

  /** After a jump in time: highlights the latest message at once. */
  jump(count: number): void {
    this.at = count;
    this.litMs = 0;
  }

  pass(wallMs: number, count: number): void {
    this.litMs += wallMs;
    if (count < this.at) this.jump(count);
    else if (this.at < count && (this.at === 0 || this.litMs >= this.leastMs)) this.jump(this.at + 1);
  }
}
