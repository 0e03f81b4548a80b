import type { RecordSnapshot, RunInfo } from '../wire';

/** What has happened to the run on the screen without the user's doing. */
export interface RunChange {
  /** It continues after an interruption, a new run has begun in its place, or its branch was closed. */
  kind: 'continued' | 'replaced' | 'closed';
  /** The server was restarted. */
  restarted: boolean;
  /** The id of the run that was replaced. */
  earlier?: string | undefined;
}

interface Shown {
  run: Pick<RunInfo, 'id' | 'branch' | 'process'> | null;
  /** The branch that the page has asked for. */
  wanted: string;
  /** The connection was lost before. */
  lost: boolean;
}

/** What has happened if a snapshot is not what the user expects. */
export function runChange({ run, wanted, lost }: Shown, next: RecordSnapshot): RunChange | null {
  const isGone = next.run.branch !== wanted;
  if (run?.id === '' && !isGone) return null; // a recording has played until the cluster was live
  if (run?.id === next.run.id) return lost && run.process !== next.run.process ? { kind: 'continued', restarted: true } : null;
  if (!isGone && run?.branch !== next.run.branch) return null; // the user has changed to this branch
  return { kind: isGone && !lost ? 'closed' : 'replaced', restarted: lost, earlier: run?.id };
}
