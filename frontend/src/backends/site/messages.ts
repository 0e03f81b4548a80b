/** What the page of a static site and its worker tell each other. An `id` names one request or websocket. */
import { DownloadError, type DownloadProblem } from './downloads';

export type ToWorker =
  | { kind: 'start'; files: string; storage: string | null; student: string }
  | { kind: 'request'; id: string; method: string; address: string; body: string }
  | { kind: 'open'; id: string; address: string }
  | { kind: 'send'; id: string; text: string }
  | { kind: 'close'; id: string };

export type SiteState =
  | { phase: 'waiting' | 'starting' | 'live' | 'elsewhere' }
  | { phase: 'loading' | 'restoring'; share: number }
  | { phase: 'failed'; reason: string; download?: DownloadProblem };

export type FromWorker =
  | { kind: 'state'; state: SiteState }
  | { kind: 'unsaved'; reason: string }
  | { kind: 'missing'; problem: DownloadProblem | null }
  | { kind: 'blocked'; isBlocked: boolean }
  | { kind: 'reply'; id: string; status: number; headers: Record<string, string>; body: Uint8Array<ArrayBuffer> }
  | { kind: 'text'; id: string; text: string }
  | { kind: 'closed'; id: string; code: number; reason: string };

export const reasonOf = (error: unknown): string => String(error instanceof Error ? error.message || error.name : error).trim().split('\n').at(-1)!.slice(0, 300);
export const failedBy = (error: unknown): SiteState => ({ phase: 'failed', reason: reasonOf(error), ...(error instanceof DownloadError ? { download: error.problem } : {}) });

/** On this channel the presenter's window reaches the worker of the page that has opened it. */
export const channelName = (storage: string) => `${storage} desk`;
