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

test('rejects a file in a Windows code page', async () => {
  expect(await readTextFile(new Blob([new Uint8Array([0x6e, 0x3a, 0x20, 0xbc, 0xf6, 0xbe, 0xf7])]))).toBeUndefined();
});

test('reads another encoding only where it is asked for', async () => {
  const korean = new Blob([new Uint8Array([0xbc, 0xf6, 0xbe, 0xf7])]);
  expect([await readTextFile(korean), await readTextFile(korean, 'euc-kr')]).toEqual([undefined, '수업']);
});
