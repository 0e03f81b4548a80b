/** What the diagram by role shows of some flows: the lecture's sixteen messages for a single Pod, or else their outlines. */
import type { OutlineEntry } from '../../wire';
import { isAnswer } from './draw';
import { ENDS, OPENED_BEFORE } from './lecture';
import type { Sequence } from './model';

const COMPONENTS = { api: 'kube-apiserver', scheduler: 'kube-scheduler', kubectl: 'kubectl', etcd: 'etcd' } as const;

/** In the order in which they are shown. `lectureLabel`: the text of one of the sixteen messages. */
export function entriesOf(sequences: readonly Sequence[], lectureLabel: (number: number) => string): OutlineEntry[] {
  const entries = sequences.flatMap(withLosses);
  const commands = entries.filter(({ source }) => source === 'kubectl');
  const [first] = sequences;
  const isLecture =
    commands.length === 1 &&
    first?.numbers(null).get(commands[0]!.event) === 1 &&
    !entries.some(({ failed }) => failed);
  return (isLecture ? lectureEntries(first, lectureLabel) : entries).sort((a, b) => a.shown_ns - b.shown_ns);
}

function withLosses(sequence: Sequence): OutlineEntry[] {
  const isLost = (event: number) =>
    sequence.outcomes.get(sequence.step(event)?.message ?? 0)?.at(-1)?.state === 'dropped';
  return sequence.outline.map((entry) => (isLost(entry.event) ? { ...entry, failed: true } : entry));
}

/** A watch that was opened long ago is shown with its first event. */
function lectureEntries(sequence: Sequence, labelOf: (number: number) => string): OutlineEntry[] {
  const steps = new Map([...sequence.numbers(null)].map(([event, number]) => [number, sequence.step(event)]));
  const shown = new Map(sequence.outline.map(({ event, shown_ns }) => [event, shown_ns]));
  return ENDS.flatMap(([from, to], index) => {
    const number = index + 1;
    const [step, timed] = [steps.get(number), steps.get(OPENED_BEFORE.includes(number) ? number + 1 : number)];
    if (!step || !timed) return [];
    return {
      event: step.event,
      shown_ns: shown.get(timed.event) ?? timed.t_ns,
      source: from === 'kubelet' || from === 'runtime' ? step.source : COMPONENTS[from],
      target: to === 'kubelet' || to === 'runtime' ? step.target : COMPONENTS[to],
      protocol: step.protocol,
      label: labelOf(number),
      failed: false,
      is_answer: isAnswer(step),
    };
  });
}
