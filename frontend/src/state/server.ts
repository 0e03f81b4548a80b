/** The way to the server: over the network, on a static site to the page's own worker, or in a saved file to its data. Only this
 * file knows which. Behind a proxy the page may be below any path, and the server's paths are below the page. */
import type { PageSocket } from '../model/socket';
import { SiteLink } from '../site/link.svelte';

type Page = Pick<Location, 'protocol' | 'host' | 'pathname'>;

export const DESK = '#/presenter';

const files = typeof document === 'undefined' ? undefined : document.body?.dataset['site'];
/** Null if the page has a server. */
export const site = files ? new SiteLink(new URL(files, location.href).href, location.hash === DESK) : null;

/** What a file that *Share* has saved holds; undefined if the page is no such file. */
export const saved = (typeof document === 'undefined' ? undefined : document.body?.dataset['saved']) as 'run' | 'lesson' | undefined;

/** What answers in the place of a server. */
export type LocalServer = Pick<SiteLink, 'fetch' | 'socket'>;
let local: LocalServer | null = site;

/** For a saved file, before the page is shown. */
export function answerFrom(file: LocalServer): void {
  local = file;
}

/** Whether frames should come compressed. */
export const takesPacked = !site && typeof DecompressionStream !== 'undefined';

/** The address for one of the server's paths, such as `/api/run`. */
export function serverUrl(path: string): string {
  return `.${path}`;
}

/** The same for a websocket, which older browsers open only at a complete address. */
export function socketUrl(path: string, page: Page = location): string {
  return new URL(serverUrl(path), `${page.protocol.replace('http', 'ws')}//${page.host}${page.pathname}`).href;
}

/** `url` is one of `serverUrl`. */
export function ask(url: string, request: { method?: string; headers?: Record<string, string>; body?: string } = {}): Promise<Response> {
  return local ? local.fetch(url.slice(1), request) : fetch(url, request);
}

/** `isMain`: it is for the frames of the main branch. */
export function openSocket(path: string, isMain = false): PageSocket {
  return local ? local.socket(path, isMain) : new WebSocket(socketUrl(path));
}
