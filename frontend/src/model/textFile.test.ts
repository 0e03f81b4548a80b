import { expect, test } from 'vitest';
import { readTextFile } from './textFile';

const TEXT = 'name: 수업\n';

function utf16(bigEndian: boolean, mark: string): Blob {
  const view = new DataView(new ArrayBuffer((mark + TEXT).length * 2));
  [...(mark + TEXT)].forEach((letter, index) => view.setUint16(index * 2, letter.charCodeAt(0), !bigEndian));
  return new Blob([view.buffer]);
}

test('reads the same text from UTF-8 and UTF-16 files', async () => {
  const files = [new Blob([TEXT]), new Blob([`\ufeff${TEXT}`]), utf16(false, '\ufeff'), utf16(true, '\ufeff'), utf16(false, ''), utf16(true, '')];
  for (const file of files) expect(await readTextFile(file)).toBe(TEXT);
});

test('reads a file in the code page of a Korean Windows', async () => {
  expect(await readTextFile(new Blob(['name: ', new Uint8Array([0xbc, 0xf6, 0xbe, 0xf7]), '\n']))).toBe(TEXT);
});

test('reads a Western code page where the caller allows it', async () => {
  expect(await readTextFile(new Blob(['M', new Uint8Array([0xfc]), 'ller']), { orWestern: true })).toBe('Müller');
});

test('does not take a Western code page for the Korean one', async () => {
  expect(await readTextFile(new Blob(['don', new Uint8Array([0x92]), 't']))).toBeUndefined();
});
