import { expect, test } from 'vitest';
import { typedEntries } from '../../model/typedTexts';
import { settings } from '../../settings/settings.svelte';
import { draftKey, keepDraft as keepObjectDraft } from '../../views/objects/drafts';
import { keepDraft } from '../../views/terminal/files/drafts';
import { type Entry, workTexts } from './workTexts';

settings.language = 'en';

const entry = (key: string, value: unknown): Entry => [key, JSON.stringify(value)];

test('the texts of all tabs get readable headings, and each stands once', () => {
  const { title, text } = workTexts([
    ['orrery-terminal-output', '#/exercise/label\n$ ls\npod.yaml\n'],
    entry('orrery-terminal', ['ls', 'pwd']),
    entry('orrery-drafts', [['pod.yaml', 'kind: Pod']]),
    entry('orrery-drafts', [['pod.yaml', 'kind: Pod']]),
    entry('orrery-terminal', ['ls', 'date']),
    entry('orrery-pasted', 'kind: Job'),
    entry('orrery-check-files', { name: 'shop', files: [{ name: 'a.yaml', text: 'kind: Service' }] }),
    entry('orrery-check', { report: { title: 'Report' }, applied: [{ fix: { commands: ['kubectl scale'] } }] }),
    entry('a-key-added-later', { note: 'mine' }),
  ]);
  expect(title).toBe('Drafts · Commands · Terminal output');
  expect(text.split('\n\n')).toEqual([
    '===== Draft of pod.yaml =====\nkind: Pod',
    '===== Paste YAML or JSON =====\nkind: Job',
    '===== Check your app: a.yaml =====\nkind: Service',
    '===== Other text =====\nmine',
    '===== Commands =====\nls\npwd\ndate',
    '===== Fixes applied in the check =====\nkubectl scale',
    '===== Terminal output =====\n$ ls\npod.yaml\n',
  ]);
});

test('the title names only what the file has', () => {
  const empty = [entry('orrery-drafts', []), entry('orrery-check', null), entry('orrery-signed-in', '71')];
  expect(workTexts(empty)).toEqual({ title: '', text: '' });
  expect(workTexts([...empty, entry('orrery-terminal', ['ls'])]).title).toBe('Commands');
});

test('drafts that the storage does not take are offered, until they are discarded', () => {
  const key = draftKey('run', 'main', 'pods/default/web.v1');
  keepDraft('a.yaml', 'typed');
  keepObjectDraft(key, { text: 'edited', base: 'original', revision: 1 });
  expect(workTexts(typedEntries()).text).toBe(
    '===== Draft of a.yaml =====\ntyped\n\n===== Draft of pods/default/web.v1 =====\nedited\n',
  );
  keepDraft('a.yaml', null);
  keepObjectDraft(key, null);
  expect(workTexts(typedEntries()).text).toBe('');
});
