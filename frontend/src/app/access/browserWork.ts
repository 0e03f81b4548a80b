/** Collects the work that exists only in this browser, which a student can save before signing out. */
import { inClass } from '../../backends/current';
import { storedEntries } from '../../model/browserData';
import { typedEntries } from '../../model/typedTexts';
import type { Entry } from './workTexts';

/** The student's clusters in this browser; null if they all run on the server. */
export const clusters = inClass;

/** The manual's pages answer too, in manual.js. */
const channel = () => new BroadcastChannel(`orrery-work ${location.pathname}`);

export const ownEntries = (): Entry[] => [...storedEntries(), ...typedEntries()];

/** Drafts belong to one tab, so each tab hands its own to the one that signs out. Returns how to stop. */
export function answerOtherTabs(): () => void {
  const own = channel();
  own.onmessage = ({ data }) => data === 'ask' && own.postMessage(ownEntries());
  return () => own.close();
}

/** Asks now, and again whenever the student returns from another tab. Returns how to stop. */
export function askOtherTabs(take: (entries: Entry[]) => void): () => void {
  const own = channel();
  const ask = () => own.postMessage('ask');
  own.onmessage = ({ data }: MessageEvent<Entry[] | 'ask'>) => data !== 'ask' && take(data);
  ask();
  addEventListener('focus', ask);
  return () => {
    removeEventListener('focus', ask);
    own.close();
  };
}
