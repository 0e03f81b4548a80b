/** The way to the server: over the network, on a static site to the page's own worker, in a large class to both, or in a saved file
 * to its data. Only this file knows which. Behind a proxy the page may be below any path, and the server's paths are below the page. */
import type { PageSocket } from '../model/socket';
import { ClassLink, isInBrowser } from '../site/class/classLink.svelte';
import type { Sent } from '../site/class/requests';
import { SiteLink } from '../site/link.svelte';

type Page = Pick<Location, 'protocol' | 'host' | 'pathname'>;

export { isInBrowser };
export const DESK = '#/presenter';

const files = typeof document === 'undefined' ? undefined : document.body?.dataset['site'];
/** Null if the page has a server. */
export const site = files ? new SiteLink(new URL(files, location.href).href, { isDesk: location.hash === DESK }) : null;
const worker = typeof document === 'undefined' ? undefined : document.body?.dataset['worker'];
/** Null unless the server has a class whose clusters run in their browsers. */
export const inClass = worker ? new ClassLink(new URL(worker, location.href).href) : null;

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
export const takesPacked = (branch: string): boolean => !site && !isInBrowser(branch) && typeof DecompressionStream !== 'undefined';

/** The address for one of the server's paths, such as `/api/run`. */
export function serverUrl(path: string): string {
  return `.${path}`;
}

/** The same for a websocket, which older browsers open only at a complete address. */
export function socketUrl(path: string, page: Page = location): string {
  return new URL(serverUrl(path), `${page.protocol.replace('http', 'ws')}//${page.host}${page.pathname}`).href;
}

/** `url` is one of `serverUrl`. */
export function ask(url: string, request: Sent = {}): Promise<Response> {
  return (local ?? inClass)?.fetch(url.slice(1), request) ?? fetch(url, request);
}

/** `branch`: the one that it is for. */
export function openSocket(path: string, branch = ''): PageSocket {
  if (inClass && isInBrowser(branch)) return inClass.socket(path);
  return local ? local.socket(path, path === '/ws' && branch === 'main') : new WebSocket(socketUrl(path));
}
