import { expect, it } from 'vitest';
import { searchable } from '../../text/search';
import { type Finding, ranked } from './ranking';

const finding = (kind: Finding['kind'], en: string, ko = '', about = ''): Finding => ({ kind, title: en, detail: '', icon: 'eye', names: searchable({ en, ko }), about, run: () => undefined });
const ALL = [finding('fault', 'Crash worker-1'), finding('scene', 'Eviction', '축출', 'worker-1 stops'), finding('scene', 'A drain of worker-1'), finding('object', 'worker-1'), finding('view', 'Raft')];
const titles = (search: string) => ranked(ALL, search).map(({ title }) => title);

it('lists the exact name first, and descriptions last', () => expect(titles('Worker-1')).toEqual(['worker-1', 'A drain of worker-1', 'Crash worker-1', 'Eviction']));
it('needs every word, in any order and either language', () => expect([titles('worker crash'), titles('축출 stops'), titles('crash raft')]).toEqual([['Crash worker-1'], ['Eviction'], []]));
it('offers views and actions before anything is typed', () => expect(titles(' ')).toEqual(['Raft']));
it('answers a question with the term, in either language', () => {
  const terms = [finding('term', 'Pod template'), finding('term', 'Pod', 'Pod (파드)'), finding('scene', 'What is a Pod made of')];
  expect(['explain pods', '파드 뜻', 'what is a po'].map((search) => ranked(terms, search)[0]?.title)).toEqual(['Pod', 'Pod', 'Pod']);
  expect(ranked([...terms, finding('concept', 'Ingress')], 'what is an ingress')[0]?.title).toBe('Ingress');
  expect(['what is a pod', 'What are Pods?', '파드가 뭐예요', '파드란'].map((search) => ranked(terms, search)[0]?.title)).toEqual(['Pod', 'Pod', 'Pod', 'Pod']);
});
it('prefers an action that is spelled out, and whole words to parts of words', () => {
  const all = [finding('scene', 'How to add a worker'), finding('command', 'Add a worker'), finding('command', 'Restart the Pods'), finding('command', 'Restart ds-1')];
  expect(['add a worker', 'ds restart'].map((search) => ranked(all, search)[0]?.title)).toEqual(['Add a worker', 'Restart ds-1']);
});
