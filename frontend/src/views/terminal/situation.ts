/** Tells why a terminal may not run the next command as a beginner expects. Pure functions. */

export interface TerminalState {
  kind: string;
  /** The host of the last prompt outside a container, and that of the terminal's first prompt. */
  machine: string;
  firstMachine: string;
  isAtHome: boolean;
  /** The last line that started a command. */
  command: string;
}

export type Situation = 'container' | 'input' | 'unfinished' | 'running' | 'host' | 'directory';

const ENTERS_A_CONTAINER = /\b(?:k|kubectl|crictl)\s(?:.*\s)?(?:exec|run|debug|attach)\s/;

export function situationOf({ kind, machine, firstMachine, isAtHome, command }: TerminalState): Situation | null {
  if (kind === 'reading') return ENTERS_A_CONTAINER.test(command) ? 'container' : 'input';
  if (kind === 'more') return 'unfinished';
  if (kind === 'busy') return 'running';
  if (machine !== firstMachine) return 'host';
  return isAtHome ? null : 'directory';
}
