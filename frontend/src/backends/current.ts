/** The backend of this page, which its HTML names. */
import { ClassLink } from './site/class/classLink.svelte';
import { SiteLink } from './site/link.svelte';
import { SiteBackend } from './site/siteBackend';
import { type Backend, server } from './backend';

export const DESK = '#/presenter';

const { site: files, worker, saved: kind } = typeof document === 'undefined' ? ({} as DOMStringMap) : (document.body?.dataset ?? {});
/** Null unless the page is a static site. */
export const site = files ? new SiteLink(new URL(files, location.href).href, { isDesk: location.hash === DESK }) : null;
/** Null unless the server has a class whose clusters run in their browsers. */
export const inClass = worker ? new ClassLink(new URL(worker, location.href).href) : null;
/** What the page's own file holds; undefined if it is no saved file. */
export const saved = kind as 'run' | 'lesson' | undefined;

export let backend: Backend = site ? new SiteBackend(site) : (inClass ?? server);

/** For a saved file, before the page is shown. */
export function answerFrom(file: Backend): void {
  backend = file;
}
