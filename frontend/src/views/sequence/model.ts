/** The steps of a flow that the server has sent so far, with their causes and the lecture's numbers. */
import type { MessageOutcome, SequenceReply, SequenceStep } from '../../wire';

/** The state of a message at an instant. */
export interface StepState {
  state: 'sent' | 'arrived' | 'held' | 'dropped';
  /** How much of its way it has covered, 0 to 1. */
  share: number;
  /** Why it was delayed or dropped; null: it was not. */
  outcome: MessageOutcome | null;
  /** When it arrived or will arrive; null: unknown. */
  endNs: number | null;
}

const DROP_SHARE = { source: 0.06, link: 0.5, target: 0.94 };

export class Sequence {
  /** Sorted by time: first the watches that were opened before the flow, then the flow's own steps. */
  steps: SequenceStep[] = [];
  upto = 0;
  whole = true;
  pods: SequenceReply['pods'] = [];
  outline: SequenceReply['outline'] = [];
  outcomes = new Map<number, MessageOutcome[]>();
  /** How many of `steps` belong to those earlier watches. */
  openedBefore = 0;
  private own: SequenceStep[] = [];
  private byEvent = new Map<number, SequenceStep>();
  private effects = new Map<number, number[]>();

  constructor(readonly flow: number) {}

  /** Adds the server's next reply. Returns a new object, so that Svelte notices the change. */
  with(reply: SequenceReply): Sequence {
    const next = new Sequence(this.flow);
    const last = this.own.at(-1)?.event ?? 0;
    next.own = [...this.own, ...reply.steps.filter((step) => step.event > last)];
    next.steps = [...reply.opened, ...next.own];
    next.openedBefore = reply.opened.length;
    next.upto = reply.upto;
    next.whole = reply.whole;
    next.pods = reply.pods;
    next.outline = reply.outline ?? []; // recordings of earlier releases have none
    for (const outcome of reply.outcomes) {
      const known = next.outcomes.get(outcome.message);
      if (known) known.push(outcome);
      else next.outcomes.set(outcome.message, [outcome]);
    }
    for (const step of next.steps) {
      next.byEvent.set(step.event, step);
      const siblings = next.effects.get(step.cause);
      if (siblings) siblings.push(step.event);
      else next.effects.set(step.cause, [step.event]);
    }
    return next;
  }

  step(event: number): SequenceStep | undefined {
    return this.byEvent.get(event);
  }

  /** The step of a message. */
  stepOf(message: number): SequenceStep | undefined {
    return this.steps.find((step) => step.message === message);
  }

  /** The lecture's numbers for a Pod, by event. Without a Pod, those of the flow's first Pod. */
  numbers(pod: string | null): Map<number, number> {
    const found = this.pods.find((item) => item.pod === pod) ?? this.pods[0];
    return new Map(found?.steps.map((step) => [step.event, step.number]));
  }

  /** An event, all its causes, and its direct effects. */
  chain(event: number): Set<number> {
    const lit = new Set<number>();
    for (let step = this.step(event); step && !lit.has(step.event); step = this.step(step.cause)) lit.add(step.event);
    for (const effect of this.effects.get(event) ?? []) lit.add(effect);
    return lit;
  }

  /** The state of a step at an instant after it was sent. */
  stateAt(step: SequenceStep, ns: number): StepState {
    const last = this.outcomes.get(step.message)?.findLast((outcome) => outcome.t_ns <= ns) ?? null;
    if (last?.state === 'dropped') return { state: 'dropped', share: DROP_SHARE[last.where], outcome: last, endNs: last.t_ns };
    const endNs = last ? last.arrives_ns : step.arrives_ns;
    if (endNs === null) return { state: 'held', share: DROP_SHARE[last!.where], outcome: last, endNs };
    if (ns >= endNs) return { state: 'arrived', share: 1, outcome: last, endNs };
    const from = last ? last.t_ns : step.t_ns;
    return { state: 'sent', share: endNs > from ? (ns - from) / (endNs - from) : 1, outcome: last, endNs };
  }
}
