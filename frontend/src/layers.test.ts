import { expect, test } from 'vitest';

/** A folder imports only those that come after it. */
const LAYERS = [
  'app',
  'teaching',
  'views',
  'inspector',
  'pictures',
  'actions',
  'parts',
  'player',
  'state',
  'backends',
  'text',
  'settings',
  'model',
  'style',
  'wire',
  'generated',
];
/** Only these know the kinds of backends; all others use the interface. */
const KNOW_THE_KIND = [
  'main.ts',
  'app/App.svelte',
  'app/TopBar.svelte',
  'app/access/JoinDialog.svelte',
  'app/access/browserWork.ts',
  'views/exercises/MoveButton.svelte',
];

const globbed = import.meta.glob<string>(['./**/*.{svelte,ts}', '!./**/*.test.ts'], {
  query: '?raw',
  import: 'default',
  eager: true,
});
const sources = Object.entries(globbed).map(([name, text]) => [name.slice(2), text] as const);
const layerOf = (path: string) => LAYERS.indexOf(path.split('/')[0] ?? '');

function upward(name: string, text: string): string[] {
  const imported = [...text.matchAll(/\b(?:from |import |import\()'(\.[^']*)'/g)].map(([, path = '']) =>
    new URL(path, `file:///${name}`).pathname.slice(1),
  );
  return imported.filter((path) => layerOf(path) < layerOf(name));
}

test('every folder is a layer, and imports only those below it', () => {
  expect(sources.length).toBeGreaterThan(300);
  expect(sources.filter(([name]) => name.includes('/') && layerOf(name) < 0)).toEqual([]);
  expect(sources.flatMap(([name, text]) => upward(name, text).map((path) => `${name} imports ${path}`))).toEqual([]);
});

test('an import from above is found, also a lazy one', () => {
  expect(
    upward('parts/x/A.svelte', "import a from '../../app/a'; import b from '../b'; import('../../views/c');"),
  ).toEqual(['app/a', 'views/c']);
});

test('few files ask which kind of backend there is', () => {
  const asking = sources.filter(([, text]) =>
    /import \{[^}]*\b(site|inClass|file)\b[^}]*\} from '[./]*backends\/current'/.test(text),
  );
  expect(asking.map(([name]) => name).sort()).toEqual(KNOW_THE_KIND.toSorted());
});
