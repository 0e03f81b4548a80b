import { beforeEach, expect, test, vi } from 'vitest';
import { decodeOthersWith, readTextFile } from './textFile';

const backend = vi.fn(async () => 'from the backend');

beforeEach(() => decodeOthersWith(backend.mockClear()));

test('reads UTF-8 without the backend', async () => {
  for (const text of ['name: 수업\n', '€', '']) {
    expect(await readTextFile(new Blob([text]))).toBe(text);
    expect(await readTextFile(new Blob([`\ufeff${text}`]))).toBe(text);
  }
  expect(backend).not.toHaveBeenCalled();
});

test.each([
  ['CP949', [0xbc, 0xf6, 0xbe, 0xf7]],
  ['UTF-16', [0xff, 0xfe, 0x61, 0]],
  ['UTF-16 without a byte-order mark, which is valid UTF-8 too', [0x61, 0, 0x62, 0]],
])('leaves %s to the backend', async (_, bytes) => {
  expect(await readTextFile(new Blob([new Uint8Array(bytes)]))).toBe('from the backend');
});
