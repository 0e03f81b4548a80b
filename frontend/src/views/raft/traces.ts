/** What the messages of a scene's step leave on the ring: at most one arrow from each member to each other one. */
import type { HopRecord, MessageView } from '../../wire';
import { type Look, lookOf } from './raft';

const VOTES = ['ask', 'granted', 'refused'] as const;
const ENTRIES = ['append', 'snapshot'] as const;

export interface Trace {
  source: string;
  target: string;
  look: (typeof VOTES)[number] | (typeof ENTRIES)[number];
  /** Its target is down. */
  lost: boolean;
}

export interface Members {
  isUp: (member: string) => boolean;
  isCut: (a: string, b: string) => boolean;
  /** The leader; without one, all candidates. Earlier attempts of others are left out. */
  isSubject: (member: string) => boolean;
}

/** The last message of each direction. The marks "part:votes" and "part:entries" choose one kind. */
export function tracesOf(messages: readonly MessageView[], marks: readonly string[], { isUp, isCut, isSubject }: Members): Trace[] {
  const looks: readonly Look[] = marks.includes('part:votes') ? VOTES : marks.includes('part:entries') ? ENTRIES : [...VOTES, ...ENTRIES];
  const traces = new Map<string, Trace>();
  for (const message of messages) {
    if (message.protocol !== 'raft') continue;
    const { source, target } = message;
    const { look } = lookOf(message);
    const isAnswer = look === 'granted' || look === 'refused';
    if (!looks.includes(look) || !isUp(source) || !isSubject(isAnswer ? target : source)) continue;
    const lost = !isUp(target);
    if (isCut(source, target) || (lost && look !== 'ask')) continue;
    const key = `${source} ${target}`;
    if (look !== 'append' || traces.get(key)?.look !== 'snapshot') traces.set(key, { source, target, look: look as Trace['look'], lost });
  }
  return [...traces.values()];
}

/** A person's last request since an instant, or one that is still unanswered; `answer` is null until there is one. */
export function lastRequest(hops: Iterable<HopRecord>, sinceNs: number): { request: HopRecord; answer: HopRecord | null } | null {
  const ordered = [...hops].sort((a, b) => b.last_ns - a.last_ns);
  const request = ordered.find(({ source }) => source === 'kubectl');
  if (!request) return null;
  const answer = ordered.find(({ target, flow, last_ns }) => target === 'kubectl' && flow === request.flow && last_ns >= request.last_ns) ?? null;
  return answer && answer.last_ns < sinceNs ? null : { request, answer };
}
