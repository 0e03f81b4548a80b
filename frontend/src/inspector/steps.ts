import type { EventBrief } from '../wire';

const TOLD = ['FlowStarted', 'SchedulingDecision', 'Reconciled', 'ImagePulled', 'ContainerChanged', 'SandboxChanged'];

/** Whether a step is a message, a decision or an action, and not only a log line. */
export function isShown(step: EventBrief): boolean {
  return step.protocol !== null || TOLD.includes(step.type);
}

/** The range of steps to show of a long flow, with the current step a little below the middle. */
export function windowAround(count: number, present: number, size: number): { from: number; to: number } {
  if (count <= size) return { from: 0, to: count };
  const at = present < 0 ? 0 : present;
  const from = Math.max(0, Math.min(count - size, at - Math.floor(size * 0.6)));
  return { from, to: from + size };
}

/** Heights in rem: a step, the headings above the steps, and a scheduling decision with room for a note below it. */
const HEIGHTS = { step: 3.2, headings: 8, decision: 24 };

/** How many steps of a flow fit into a panel of this height, in rem. */
export function stepsThatFit(height: number, withDecision: boolean): number {
  const room = height - HEIGHTS.headings - (withDecision ? HEIGHTS.decision : 0);
  return Math.max(3, Math.min(15, Math.floor(room / HEIGHTS.step)));
}

/** How many causes and effects of an event the panel shows. */
export const [NEAR, MOST_EFFECTS] = [3, 8];
