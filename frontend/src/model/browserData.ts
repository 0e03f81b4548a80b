/** What this browser stores for the person who uses it. When a student signs out, everything goes except the display
 * preferences, so a key that is added later needs no entry here. */
import { keepValue, keptValue } from './kept';

const PREFERENCES = ['orrery', 'orrery-drawer', 'orrery-workspace'];
/** The id of the student who has signed in. */
const STUDENT = 'orrery-signed-in';
/** Changes whenever the data is removed. A tab that remembers another value holds the data of an earlier student. */
const GENERATION = 'orrery-generation';
export const OWN_KEYS = [...PREFERENCES, STUDENT, GENERATION];

/** Below a proxy's prefix, other applications may store their data at the same origin. */
const isOurs = (name: string) => /^\/[^/]*$/.test(location.pathname) || name.startsWith('orrery');
const keysIn = (storage: Storage) => Object.keys(storage).filter((key) => isOurs(key) && !PREFERENCES.includes(key));

/** A browser that denies its storage has nothing to remove. */
function withStorage<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch {
    return undefined;
  }
}

export const storedStudent = (): string => String(keptValue(STUDENT) ?? '');
export const noteStudent = (id: string): void => void keepValue(STUDENT, id);

/** The keys and values of this browser and of this tab, without the preferences. */
export const storedEntries = (): [string, string][] =>
  withStorage(() =>
    [localStorage, sessionStorage].flatMap((storage) =>
      keysIn(storage).map((key): [string, string] => [key, storage.getItem(key)!]),
    ),
  ) ?? [];

/** Removes the data, and reloads every tab to empty its memory. */
export async function removeBrowserData(): Promise<void> {
  const setItem = stopWriting();
  const databases = await Promise.resolve()
    .then(() => indexedDB.databases())
    .catch(() => []);
  await Promise.all(databases.map(({ name = '' }) => isOurs(name) && deleteDatabase(name)));
  withStorage(() => {
    for (const storage of [localStorage, sessionStorage]) keysIn(storage).forEach((key) => storage.removeItem(key));
    setItem.call(localStorage, GENERATION, crypto.getRandomValues(new Uint32Array(2)).join('-'));
  });
  restart();
}

/** Empties this tab's storage if another tab has removed the data, now or while this one was away. It must run before
 * anything reads that storage. */
export function watchBrowserData(): void {
  withStorage(() => {
    const current = () => localStorage.getItem(GENERATION) ?? '';
    const generation = current();
    if ((sessionStorage.getItem(GENERATION) ?? '') !== generation) {
      keysIn(sessionStorage).forEach((key) => sessionStorage.removeItem(key));
      sessionStorage.setItem(GENERATION, generation);
    }
    const check = () => current() !== generation && current() !== '' && (stopWriting(), restart());
    for (const event of ['storage', 'pageshow', 'visibilitychange']) addEventListener(event, check);
  });
}

/** Views store their state at any time, some of them while the page unloads. Returns the real method. */
function stopWriting(): Storage['setItem'] {
  const { setItem } = Storage.prototype;
  Storage.prototype.setItem = () => undefined;
  return setItem;
}

/** A database that is still open in a frozen tab is deleted as soon as that tab closes it. */
function deleteDatabase(name: string): Promise<unknown> {
  const request = indexedDB.deleteDatabase(name);
  return new Promise((resolve) => (request.onsuccess = request.onerror = request.onblocked = resolve));
}

function restart(): void {
  document.body.style.display = 'none';
  addEventListener('beforeunload', (event) => event.stopImmediatePropagation(), { capture: true }); // an editor would ask to stay
  const query = new URLSearchParams(location.search);
  query.delete('branch');
  history.replaceState(null, '', `${location.pathname}${query.size > 0 ? `?${query.toString()}` : ''}#/exercises`);
  location.reload();
}
