/** The work that exists only in this browser, as texts that a student can save before signing out. */
import { inClass } from '../../backends/current';
import { OWN_KEYS, storedEntries } from '../../model/browserData';

/** The student's clusters in this browser; null if they all run on the server. */
export const clusters = inClass;

type Entry = [key: string, value: string];

/** What the page stores for itself, and the course's progress, which has a file of its own. All else counts as work. */
const NOT_TEXTS = /^orrery-(class |lesson |course$|student$|waiting-vote$)/;
const channel = () => new BroadcastChannel(`orrery-work ${location.pathname}`);

/** The texts in a stored value, which may be JSON. */
function textsIn(value: unknown): string[] {
  if (typeof value === 'string') return value.trim() ? [value] : [];
  return value && typeof value === 'object' ? Object.values(value).flatMap(textsIn) : [];
}

function parsed(value: string): unknown {
  try {
    return JSON.parse(value);
  } catch {
    return value;
  }
}

/** One readable file with the drafts, the commands and whatever else was typed; '' if there is nothing. */
export function workText(entries: readonly Entry[]): string {
  const sections = entries
    .filter(([key]) => !OWN_KEYS.includes(key) && !NOT_TEXTS.test(key))
    .map(([key, value]) => [`===== ${key} =====`, ...textsIn(parsed(value))])
    .filter((lines) => lines.length > 1)
    .map((lines) => `${lines.join('\n')}\n`);
  return [...new Set(sections)].join('\n');
}

/** Drafts belong to one tab, so each tab hands its own to the one that signs out. Returns how to stop. */
export function answerOtherTabs(): () => void {
  const own = channel();
  own.onmessage = ({ data }) => data === 'ask' && own.postMessage(storedEntries());
  return () => own.close();
}

/** Returns how to stop. */
export function askOtherTabs(take: (entries: Entry[]) => void): () => void {
  const own = channel();
  own.onmessage = ({ data }: MessageEvent<Entry[] | 'ask'>) => data !== 'ask' && take(data);
  own.postMessage('ask');
  return () => own.close();
}
