import { expect, it } from 'vitest';
import type { EffectView } from '../../wire';
import { linesOf } from './answers';
import { isRead, readChosen } from './files';
import { nameAmong, sharesOf } from './report';

const effect = (state: EffectView['state'], span_ns: number | null): EffectView => ({
  state,
  span_ns,
  label: '',
  length: '',
});

it('of a folder only manifests are read, and no logs or events', () => {
  const paths = [
    'notes.txt',
    'dump/pods.json',
    'dump/a.YML',
    'dump/web/logs.txt',
    'dump/events.json',
    'dump/logs/a.json',
    'dump/.git/a.yaml',
  ];
  expect(paths.filter(isRead)).toEqual(paths.slice(0, 3));
});

it('files are read in the order of their paths, and named after their folder', async () => {
  const { name, files } = await readChosen(
    ['shop/b.yaml', 'shop/a.yaml'].map((path) => ({ path, file: new Blob([`\ufeff${path}`]) })),
  );
  expect([name, files.map(({ text }) => text)]).toEqual(['shop/', ['shop/a.yaml', 'shop/b.yaml']]);
});

it('a line may arrive in pieces, also inside a character', async () => {
  const bytes = new TextEncoder().encode('{"type": "progress", "text": "배치"}\n{"type": "error", "text": "b"}\n');
  const body = new ReadableStream({
    start: (stream) => (bytes.forEach((byte) => stream.enqueue(Uint8Array.of(byte))), stream.close()),
  });
  const texts = [];
  for await (const line of linesOf(new Response(body), new AbortController().signal))
    texts.push('text' in line && line.text);
  expect(texts).toEqual(['배치', 'b']);
});

it('a namespace is named only where there are several', () => {
  expect(nameAmong('shop/Deployment/cart', ['shop/web', '/Node/a'])).toBe('cart');
  expect(nameAmong('shop/cart', ['shop/cart', 'test/cart'])).toBe('shop/cart');
});

it('bars are to scale, and an outage without an end is the longest', () => {
  expect(sharesOf([effect('down', 300), effect('partly', 100), effect('ok', 0)])).toEqual([0.75, 0.25, 0]);
  expect(sharesOf([effect('stuck', null), effect('ends', 100)])).toEqual([1, 0.3]);
});
