/** Short titles for workers with long names. Pure functions. */
import { groupBy } from '../model/groupBy';
import { middled } from './ends';
import type { HostRecord } from '../wire';

export const MOST_LETTERS = 20;

/** Without their domains, and as short as they still differ. */
export function titlesOf(hosts: readonly HostRecord[], most: number): Map<string, string> {
  const bare = hosts.map(({ name }) => (/^\d+\./.test(name) ? name : name.split('.')[0]!));
  const tries = [most, 16, MOST_LETTERS, 28]
    .filter((each) => each >= most)
    .map((length) => bare.map((name) => middled(name, length)));
  const titles = tries.find((each) => new Set(each).size === each.length) ?? tries.at(-1)!;
  return new Map(hosts.map(({ name }, at) => [name, titles[at]!]));
}

/** Without the words that all have at their beginning and end: "103" of "ip-10-0-103-217". */
export function distinctParts(titles: ReadonlyMap<string, string>): Map<string, string> {
  let all = [...titles.values()].map((title) => title.split('-'));
  const isShared = (at: number) =>
    all.length > 1 && all.every((words) => words.length > 1 && words.at(at) === all[0]!.at(at));
  while (isShared(0)) all = all.map((words) => words.slice(1));
  while (isShared(-1)) all = all.map((words) => words.slice(0, -1));
  return new Map([...titles.keys()].map((name, at) => [name, all[at]!.join('-')]));
}

/** From the longest: its endings, and then its last word after a part of an earlier one, as in "default…a1". */
function abbreviationsOf(title: string): string[] {
  const words = title.split('-');
  const earlier = words.slice(0, -1);
  return [
    ...earlier.map((_, at) => `…${words.slice(at + 1).join('-')}`),
    ...[Infinity, 4, 1].flatMap((length) => earlier.map((word) => `${word.slice(0, length)}…${words.at(-1)}`)),
  ];
}

/** Gives a host the longest title that has at most `most` letters: its name, that without its domain, the part in which it differs, such as "pool-2" or "2", or an abbreviation that fits no other. */
export function titlerOf(hosts: readonly HostRecord[]): (name: string, most: number) => string {
  const bare = titlesOf(hosts, 28);
  const parts = distinctParts(bare);
  const withWord = (name: string) => name.match(/[a-z]+-\d+/g)?.find((pair) => pair.endsWith(`-${parts.get(name)}`));
  const abbreviations = groupBy(
    [...parts.values()].flatMap((part) => [...new Set(abbreviationsOf(part))]),
    (each) => each,
  );
  return (name, most) => {
    const part = parts.get(name) ?? name;
    const own = abbreviationsOf(part).filter((each) => abbreviations.get(each)?.length === 1);
    return [name, bare.get(name), withWord(name), part, ...own].find((title) => title && title.length <= most) ?? part;
  };
}
