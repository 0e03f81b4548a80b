/** The one interface behind which the page has a server, its own worker, both, or the data of a saved file. */
import { SCOPES } from '../generated/routes';
import type { PageSocket } from '../model/socket';
import type { AccessView } from '../wire';

/** In the place of a branch: the page shows a prepared step. */
export const PREPARED = 'prepared';
export const WITHOUT_CLASS: AccessView = {
  is_class: false,
  role: 'presenter',
  person: '',
  name: '',
  refusal: '',
  address: '',
  is_shared: false,
  addresses: [],
  address_advice: '',
  check_refusal: '',
  student_id: '',
  needs_code: false,
  has_listed_name: false,
  is_in_exam: false,
};

export interface Sent {
  method?: string;
  headers?: Record<string, string>;
  body?: string;
  /** A file that is sent as it is, in place of `body`. Only a server takes one. */
  file?: Blob;
}

export interface Backend {
  /** `address`: a path of the server with its query, such as `/api/run?branch=b1`. */
  fetch(address: string, request: Sent): Promise<Response>;
  socket(address: string, branch: string): PageSocket;
  /** Whether a branch's cluster is in this browser, where no real client can reach it. */
  runsHere(branch: string): boolean;
  /** Whether it keeps a lesson's position for several pages. Otherwise each page plays its own. */
  readonly keepsLesson: boolean;
  /** Whether it can run a cluster. Otherwise it has only recordings. */
  readonly isLive: boolean;
  /** Its run is over: all of it is the past. */
  readonly hasEnd?: boolean;
  /** Begins what a live cluster needs, if that has waited for the first picture. */
  warmUp?(): void;
}

type Pattern<Route> = Route extends `${infer Before}*${infer After}` ? `${Before}${string}${Pattern<After>}` : Route;
type PathOf<Route, Method extends string> = Route extends `${Method} ${infer Path}`
  ? Path | `${Path}?${string}`
  : never;
/** The addresses that the server's table has for a method. */
export type Address<Method extends 'GET' | 'POST'> = PathOf<Pattern<keyof typeof SCOPES>, Method>;
export type Scope = (typeof SCOPES)[keyof typeof SCOPES];

/** What a request is about (`RouteScope` in `orrery.server.web.routes`). */
export function scopeOf(address: string, { method = 'GET' }: Sent): Scope {
  const asked = `${method} ${address.split('?')[0]}`;
  const found = Object.entries(SCOPES).find(([route]) => new RegExp(`^${route.replaceAll('*', '[^/]+')}$`).test(asked));
  return found?.[1] ?? 'server';
}

export const posting = (body: unknown): Sent => ({
  method: 'POST',
  headers: { 'content-type': 'application/json' },
  body: JSON.stringify(body),
});

/** The address for one of the server's paths. Behind a proxy the page may be below any path, and the server's paths are below it. */
export const serverUrl = (path: string): string => `.${path}`;

/** The same for a websocket, which older browsers open only at a complete address. */
export function socketUrl(path: string, page: Pick<Location, 'protocol' | 'host' | 'pathname'> = location): string {
  return new URL(serverUrl(path), `${page.protocol.replace('http', 'ws')}//${page.host}${page.pathname}`).href;
}

export const server: Backend = {
  fetch: (address, { file, ...request }) => fetch(serverUrl(address), file ? { ...request, body: file } : request),
  socket: (address) => new WebSocket(socketUrl(address)),
  runsHere: () => false,
  keepsLesson: true,
  isLive: true,
};
