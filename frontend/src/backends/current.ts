/** The backend of this page, which its HTML names. */
import { ClassLink } from './site/class/classLink.svelte';
import { SiteLink } from './site/link.svelte';
import { SiteBackend } from './site/siteBackend';
import { type Backend, server } from './backend';
import { SavedFile } from './file';

export const DESK = '#/presenter';

const {
  site: files,
  worker,
  saved: kind,
} = typeof document === 'undefined' ? ({} as DOMStringMap) : (document.body?.dataset ?? {});
/** Null unless the page is a static site. */
export const site = files ? new SiteLink(new URL(files, location.href).href, { isDesk: location.hash === DESK }) : null;
/** Null unless the server has a class whose clusters run in their browsers. */
export const inClass = worker ? new ClassLink(new URL(worker, location.href).href) : null;
/** Null unless the page is a saved run or lesson. */
export const file = kind ? new SavedFile(kind === 'run') : null;

export const backend: Backend = site ? new SiteBackend(site) : (inClass ?? file ?? server);
