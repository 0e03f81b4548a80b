/** Orders what the search finds. */
import type { IconName } from '../../parts/icons';
import { matches, wordsOf } from '../../text/search';

/** Equally good results are listed in this order. Commands and faults are last, so that Enter after a name breaks nothing. */
export const KINDS = ['view', 'action', 'term', 'chapter', 'scene', 'exercise', 'picture', 'concept', 'object', 'command', 'fault'] as const;
const acts = (kind: Finding['kind']) => kind === 'command' || kind === 'fault';

export interface Finding {
  kind: (typeof KINDS)[number];
  title: string;
  detail: string;
  /** The command that it runs. */
  line?: string;
  icon: IconName;
  /** Its names and its description, made with `searchable`. */
  names: string;
  about: string;
  run: () => unknown;
}

const QUESTIONS = [/^what(?:'s| is| are| does)? (?:an? |the )?(.+?)(?: mean| do)?\??$/, /^(.+?)(?:이?란|[이가은는])? ?(?:뭐|뭔|무엇)\S*$/, /^(.+?)이?란\??$/, /^(?:explain|define) (?:an? |the )?(.+)$/, /^(.+?)의? ?(?:뜻|의미|설명)\S*$/];
const SHORT: Record<string, string> = { k8s: 'kubernetes', po: 'pod', svc: 'service', rs: 'replicaset', cm: 'configmap', ns: 'namespace', sa: 'serviceaccount', pv: 'persistentvolume', pvc: 'persistentvolumeclaim', pdb: 'poddisruptionbudget' };

/** "what is a pod" and "파드가 뭐예요" ask for a term, also in the plural. Those come first. What has no term may be something else. */
function termsFor(all: readonly Finding[], search: string): Finding[] {
  const asked = QUESTIONS.map((form) => form.exec(wordsOf(search).join(' '))?.[1]).find(Boolean);
  const names = asked ? [Object.hasOwn(SHORT, asked) ? SHORT[asked]! : asked.replace(/s$/, ''), asked] : [];
  const among = (some: readonly Finding[]) => names.flatMap((name) => byGrade(some, wordsOf(name)));
  const terms = among(all.filter(({ kind }) => kind === 'term'));
  return terms.length > 0 ? terms : among(all.filter(({ kind }) => !acts(kind)));
}

/** First exact names, then names with all words, then descriptions. Without a search: views and actions. */
export function ranked(all: readonly Finding[], search: string): Finding[] {
  const words = wordsOf(search);
  if (words.length === 0) return all.filter(({ kind }) => kind === 'view' || kind === 'action');
  return [...new Set([...termsFor(all, search), ...byGrade(all, words)])];
}

function byGrade(all: readonly Finding[], words: readonly string[]): Finding[] {
  const scored = all.flatMap((finding) => {
    const { kind, names, about } = finding;
    if (!matches(`${names}\n${about}`, words)) return [];
    // One word can be a name, but several words that spell out an action ask for it.
    const isExact = (!acts(kind) || words.length > 1) && names.split(/\n| ?[()]/).includes(words.join(' '));
    const grade = !matches(names, words) ? 2 : isExact ? 0 : 1;
    const whole = names.split(/[\s/()]/).flatMap((name) => [name, ...name.split('-')]);
    const partial = acts(kind) ? words.filter((word) => !whole.includes(word)).length : 0;
    return [{ finding, score: (grade * (words.length + 1) + partial) * KINDS.length + KINDS.indexOf(kind) }];
  });
  return scored.sort((a, b) => a.score - b.score).map(({ finding }) => finding);
}
