/** What the page of a static site and its worker tell each other. An `id` names one request or websocket. */

export type ToWorker =
  | { kind: 'start'; files: string; storage: string | null; student: string }
  | { kind: 'request'; id: string; method: string; address: string; body: string }
  | { kind: 'open'; id: string; address: string }
  | { kind: 'send'; id: string; text: string }
  | { kind: 'close'; id: string };

export type SiteState =
  | { phase: 'waiting' | 'starting' | 'live' | 'elsewhere' }
  | { phase: 'loading' | 'restoring'; share: number }
  | { phase: 'failed'; reason: string };

export type FromWorker =
  | { kind: 'state'; state: SiteState }
  | { kind: 'unsaved'; reason: string }
  | { kind: 'missing'; reason: string }
  | { kind: 'reply'; id: string; status: number; headers: Record<string, string>; body: Uint8Array<ArrayBuffer> }
  | { kind: 'text'; id: string; text: string }
  | { kind: 'closed'; id: string; code: number; reason: string };

/** On this channel the presenter's window reaches the worker of the page that has opened it. */
export const channelName = (storage: string) => `${storage} desk`;
