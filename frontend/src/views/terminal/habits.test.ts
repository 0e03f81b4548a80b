import { expect, it } from 'vitest';
import { Editor } from './editor';
import { keysOf } from './keys';
import { namesIn } from './names';
import { screenOf } from './wholeScreen';

it('inserts the last words of earlier lines with Alt-.', () => {
  const editor = new Editor(["echo 'a b'", 'cat /etc/hosts']);
  editor.insert('vi ');
  const lines = keysOf('\x1b.\x1b.\x1b.').map((key) => (key.kind === 'do' && editor.execute(key.what), editor.text));
  expect(lines).toEqual(['vi /etc/hosts', "vi 'a b'", "vi 'a b'"]);
});

it('leaves the cursor in the gap of an offered command', () => {
  const editor = new Editor();
  editor.offer('kubectl label pod NAME app-');
  editor.insert('shop');
  expect(editor.text).toBe('kubectl label pod shop app-');
});

it('finds whole names, and takes the kind before a slash', () => {
  const known = [
    ['web', 'Service'],
    ['web', 'Deployment'],
    ['web-1', 'Pod'],
  ].map(([name, kind]) => ({ name: name!, kind: kind!, address: kind! }));
  expect(
    namesIn('deployment.apps/web "web" web-1 web-12', known).map(({ at, addresses }) => [at, ...addresses]),
  ).toEqual([
    [16, 'Deployment'],
    [21, 'Service', 'Deployment'],
    [26, 'Pod'],
  ]);
});

it('shows the beginning of what watch has printed', () =>
  expect(screenOf('a\nbbbbb\nc', 3, 4, false)).toBe('\x1b[H\x1b[Ja\r\nbbbbb'));
