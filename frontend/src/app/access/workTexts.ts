/** Turns what the tabs of this browser hold into one readable file. */
import { OWN_KEYS } from '../../model/browserData';
import { t } from '../../text/index.svelte';

export type Entry = [key: string, value: string];

const KINDS = ['drafts', 'commands', 'output'] as const;

interface Section {
  kind: (typeof KINDS)[number];
  heading: string;
  texts: string[];
}

/** What the page stores for itself, and the course's progress, which has a file of its own. All else counts as work. */
const NOT_TEXTS = /^orrery(-class |-lesson |-course$|-student$|-waiting-vote$|\.joinAddress$)/;

/** The texts in a stored value. */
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

const field = (value: unknown, name: string | number): unknown => (value as Record<string, unknown> | null)?.[name];
const items = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);
const draft = (heading: string, value: unknown): Section => ({ kind: 'drafts', heading, texts: textsIn(value) });

function sectionsOf([key, stored]: Entry): Section[] {
  const value = parsed(stored);
  const object = /^orrery\.draft\.[^.]*\.[^.]*\.(.+)/.exec(key)?.[1];
  if (object) return [draft(t('class.texts.draft', { name: object }), field(value, 'text'))];
  switch (key) {
    case 'orrery-drafts':
      return items(value).map((each) =>
        draft(t('class.texts.draft', { name: String(field(each, 0)) }), field(each, 1)),
      );
    case 'orrery-pasted':
      return [draft(t('deploy.title'), value)];
    case 'orrery.explain':
      return textsIn(value).map((text) => draft(t('view.explain'), text));
    case 'orrery-check-files':
      return items(field(value, 'files')).map((file) =>
        draft(`${t('view.check')}: ${String(field(file, 'name'))}`, field(file, 'text')),
      );
    case 'orrery-check': {
      const commands = items(field(value, 'applied')).map((finding) => field(field(finding, 'fix'), 'commands'));
      return [{ kind: 'commands', heading: t('class.texts.fixes'), texts: textsIn(commands) }];
    }
    case 'orrery-terminal':
      return [{ kind: 'commands', heading: t('class.texts.commands'), texts: textsIn(value) }];
    case 'orrery-terminal-output': // its first line is the page's address
      return [{ kind: 'output', heading: t('class.texts.output'), texts: textsIn(stored.replace(/^.*\n/, '')) }];
    default:
      return [draft(t('class.texts.other'), value)];
  }
}

/** The histories of tabs overlap, so they become one list that has each command once. */
function joinCommands(sections: Section[]): Section[] {
  const isHistory = ({ heading }: Section) => heading === t('class.texts.commands');
  const texts = [...new Set(sections.filter(isHistory).flatMap((each) => each.texts))];
  return sections.map((each) => (isHistory(each) ? { ...each, texts } : each));
}

/** The file, and a title that names the kinds of texts in it. Both are '' if nothing was typed. */
export function workTexts(entries: readonly Entry[]): { title: string; text: string } {
  const work = entries.filter(([key]) => !OWN_KEYS.includes(key) && !NOT_TEXTS.test(key));
  const sections = joinCommands(work.flatMap(sectionsOf))
    .filter(({ texts }) => texts.length > 0)
    .sort((one, other) => KINDS.indexOf(one.kind) - KINDS.indexOf(other.kind));
  const titles = sections.map(({ kind }) => t(`class.texts.${kind}`));
  const parts = sections.map(({ heading, texts }) => `===== ${heading} =====\n${texts.join('\n').trimEnd()}\n`);
  return { title: [...new Set(titles)].join(' · '), text: [...new Set(parts)].join('\n') };
}
