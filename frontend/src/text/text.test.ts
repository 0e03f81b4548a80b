import { parse } from 'svelte/compiler';
import { describe, expect, it } from 'vitest';
import { en } from './en';
import { fill } from './index.svelte';
import { ko } from './ko';
import './later';
import { withParticle, withParticles } from './particles';

const globbed = import.meta.glob<string>('../**/*.{svelte,ts}', { query: '?raw', import: 'default', eager: true });
const sources = new Map(
  Object.entries(globbed)
    .filter(([name]) => !/generated|\.test\.|^\.\/(en|ko)\//.test(name))
    .map(([name, source]) => [name.replace('../', ''), source]),
);
const places = (text: string) => [...text.matchAll(/\{(\w+)\}/g)].map((match) => match[1]).sort();

describe('the texts of both languages', () => {
  it('have the same keys, none empty', () => {
    expect(Object.keys(ko).sort()).toEqual(Object.keys(en).sort());
    for (const text of [...Object.values(en), ...Object.values(ko)]) expect(text.trim()).not.toBe('');
  });

  it('have each key in one file, since a later file would replace its text', () => {
    const areas = import.meta.glob<Record<string, object>>(['./{en,ko}/*.ts', '!**/index.ts'], { eager: true });
    const keys = Object.entries(areas).flatMap(([name, area]) =>
      Object.values(area).flatMap((texts) => Object.keys(texts).map((key) => `${name.split('/')[1]} ${key}`)),
    );
    expect(keys.filter((key, at) => keys.indexOf(key) !== at)).toEqual([]);
    expect(keys).toHaveLength(2 * Object.keys(en).length);
  });

  it('have the same placeholders', () => {
    for (const [key, text] of Object.entries(en)) expect(places(ko[key as keyof typeof en]), key).toEqual(places(text));
  });

  it('have every key that is used', () => {
    for (const [name, source] of sources) {
      for (const [, key] of source.matchAll(/\bt\(\s*'([^']+)'/g)) expect(Object.keys(en), `${name} asks for it`).toContain(key);
    }
  });

  it('have no unused keys', () => {
    const all = [...sources.values()].join('\n');
    const built = [...all.matchAll(/`([\w.-]*(?:\$\{[^}]*\}[\w.-]*)+)`/g)]
      .map(([, key]) => key!.split(/\$\{[^}]*\}/).map((part) => part.replaceAll('.', '\\.')))
      .filter((parts) => (parts.length === 2 ? parts.join('') : parts[0]!).includes('.'))
      .map((parts) => new RegExp(`^${parts.join('[\\w-]+')}$`));
    const unused = Object.keys(en).filter((key) => !all.includes(`'${key}'`) && !built.some((pattern) => pattern.test(key)));
    expect(unused).toEqual([]);
  });
});

describe('singular and plural', () => {
  it.each([
    [0, '0 links are cut'],
    [1, '1 link is cut'],
    [12, '12 links are cut'],
  ])('are chosen for %i', (count, expected) => expect(fill('{count} {count|link is|links are} cut', { count })).toBe(expected));
});

interface Node {
  type?: string;
  name?: string;
  data?: string;
  value?: unknown;
  [key: string]: unknown;
}
const SAID = ['title', 'aria-label', 'placeholder', 'alt', 'aria-description', 'aria-valuetext'];
const words = (text: string) => /[A-Za-z\uac00-\ud7a3]{2,}/.test(text);

function literals(node: unknown, found: string[]): void {
  if (Array.isArray(node)) for (const item of node) literals(item, found);
  if (node === null || typeof node !== 'object' || Array.isArray(node)) return;
  const { type, name, data, value } = node as Node;
  if (type === 'Attribute') {
    if (SAID.includes(name ?? '') && Array.isArray(value)) {
      for (const part of value as Node[]) if (part.type === 'Text' && words(part.data ?? '')) found.push(part.data!);
    }
    return;
  }
  if (type === 'StyleDirective') return;
  if (type === 'Text' && words(data ?? '')) found.push(data!.trim());
  for (const [key, child] of Object.entries(node)) if (key !== 'css' && key !== 'instance' && key !== 'module') literals(child, found);
}

/** Svelte removes spaces at the start and end of an element or block, so the words around them run together. */
function lostSpaces(node: unknown): string[] {
  if (node === null || typeof node !== 'object') return [];
  const { type, nodes = [] } = node as { type?: string; nodes?: Node[] };
  const textOf = (edge?: Node) => (edge?.type === 'Text' ? edge.data! : '');
  const edges = type === 'Fragment' ? [/^ +(?![\n ]).*/.exec(textOf(nodes[0])), /^.* $/.exec(textOf(nodes.at(-1)))] : [];
  return [...edges.flatMap((found) => (found ? [found[0]] : [])), ...Object.values(node).flatMap(lostSpaces)];
}

describe('components', () => {
  const components = [...sources].filter(([name]) => name.endsWith('.svelte'));

  it.each(components)('%s contains no text of its own, and loses no spaces', (_, source) => {
    const found: string[] = [];
    const { fragment } = parse(source, { modern: true });
    literals(fragment, found);
    expect([...found, ...lostSpaces(fragment)]).toEqual([]);
  });
});

describe('Korean particles', () => {
  it.each([
    ['web-5', '을/를', 'web-5를'],
    ['worker-3', '이/가', 'worker-3이'],
    ['visitor', '을/를', 'visitor를'],
    ['worker-2', '으로/로', 'worker-2로'],
    ['cp-1', '으로/로', 'cp-1로'],
    ['web', '을/를', 'web을'],
    ['etcd', '이/가', 'etcd가'],
    ['kubelet', '이/가', 'kubelet이'],
    ['etcd(cp-3)', '이/가', 'etcd(cp-3)이'],
    ['scheduler', '이/가', 'scheduler가'],
    ['shop', '을/를', 'shop을'],
    ['billing', '은/는', 'billing은'],
    ['ip', '을/를', 'ip를'],
    ['로드 밸런서', '으로/로', '로드 밸런서로'],
  ])('%s with %s is %s', (word, pair, expected) => expect(withParticle(word, pair)).toBe(expected));

  it('fit the words before them in a sentence from the server', () => {
    expect(withParticles('default/web-5(을/를) worker-3(으로/로) 옮김 (직접)')).toBe('default/web-5를 worker-3으로 옮김 (직접)');
  });
});
