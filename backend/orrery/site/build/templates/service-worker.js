// Keeps one version of the site, so that it opens without a network. Prepared steps are kept once they were fetched.
const VERSION = {{ version | tojson }};
const NAMES = {{ names | tojson }};
const MANUAL = {{ manual | tojson }};
const STEPS = {{ steps | tojson }};
const { scope } = registration;
const CACHE = `orrery ${scope} ${VERSION}`;
const SLOW_MS = 4000;

addEventListener('install', (event) => {
  event.waitUntil(caches.open(CACHE).then((cache) => cache.addAll([...NAMES.map((name) => `${VERSION}/${name}`), ...MANUAL])));
});

// A new version becomes active when no page uses the old one.
addEventListener('activate', (event) => {
  const isOld = (name) => name.startsWith(`orrery ${scope} `) && name !== CACHE;
  event.waitUntil(caches.keys().then((names) => Promise.all(names.filter(isOld).map((name) => caches.delete(name)))));
});

/** Prefers the host's copy of a file whose name is the same in every version. The kept page names the kept version. */
async function page(request, name) {
  const kept = await caches.match(name, { cacheName: CACHE });
  if (!kept) return fetch(request);
  const slow = new Promise((resolve) => setTimeout(resolve, SLOW_MS));
  const latest = await Promise.race([fetch(request).catch(() => undefined), slow]);
  return latest ?? new Response(kept.body, kept); // a host may have redirected it, which a page must not be
}

async function keep(request) {
  const response = await fetch(request);
  const copy = response.ok && !response.headers.get('content-type')?.includes('html') && response.clone();
  if (copy) caches.open(CACHE).then((cache) => cache.put(request, copy)).catch(() => undefined); // the disk may be full
  return response;
}

/** A download that is repeated asks the host first: the kept file may be the wrong one. */
async function file(request, address) {
  const kept = await caches.match(address);
  if (!kept) return address.startsWith(`${scope}${VERSION}/${STEPS}`) ? keep(request) : fetch(request);
  return request.cache === 'reload' || request.url.includes('?try=') ? fetch(request).catch(() => kept) : kept;
}

addEventListener('fetch', (event) => {
  const { request } = event;
  const address = request.url.split(/[?#]/)[0];
  if ([scope, `${scope}index.html`].includes(address)) event.respondWith(page(request, `${VERSION}/index.html`));
  else if (address.startsWith(`${scope}manual/`)) event.respondWith(page(request, address.replace(/\/$/, '/index.html')));
  else if (address.startsWith(`${scope}files-`)) event.respondWith(file(request, address));
});
