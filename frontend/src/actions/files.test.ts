import { expect, test, vi } from 'vitest';
import { toasts } from '../state/toasts.svelte';
import { t } from '../text/index.svelte';
import { decodeInBackend } from './files';

vi.mock('../backends/current', async () => ({ backend: new (await import('../backends/file')).SavedFile(false) }));

test('a saved page says that it can only read UTF-8', async () => {
  expect(await decodeInBackend(new Blob([new Uint8Array([0xbc, 0xf6])]))).toBeUndefined();
  expect(toasts.items.map(({ text }) => text)).toEqual([t('saved.onlyUtf8')]);
});
