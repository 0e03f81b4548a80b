import { afterEach, expect, it, vi } from 'vitest';

import { presentation } from './presentation.svelte';

const settled = () => new Promise((done) => setTimeout(done));

function browser(): { fullscreenElement: object | null } {
  const page = {
    fullscreenElement: null as object | null,
    documentElement: { requestFullscreen: async () => void (page.fullscreenElement = {}) },
    exitFullscreen: async () => void (page.fullscreenElement = null),
  };
  vi.stubGlobal('document', page);
  return page;
}

afterEach(() => vi.unstubAllGlobals());

it('stops presenting when the person leaves full screen', async () => {
  const page = browser();
  presentation.set(true);
  await settled();
  page.fullscreenElement = null;
  presentation.fullscreenChanged();
  expect(presentation.on).toBe(false);
  await settled();
});

it('goes on presenting when an earlier exit from full screen is reported late', async () => {
  const page = browser();
  for (const on of [true, false]) {
    presentation.set(on);
    await settled();
  }
  presentation.set(true);
  presentation.fullscreenChanged();
  await settled();
  expect([presentation.on, page.fullscreenElement !== null]).toEqual([true, true]);
});

it('goes on presenting when a new window ends full screen, and fills the screen at the next touch', async () => {
  const page = browser();
  presentation.set(false);
  await settled();
  presentation.set(true);
  await settled();
  presentation.expectWindow();
  page.fullscreenElement = null;
  presentation.fullscreenChanged();
  presentation.refill();
  await settled();
  expect([presentation.on, page.fullscreenElement !== null]).toEqual([true, true]);
  page.fullscreenElement = null;
  presentation.fullscreenChanged();
  expect(presentation.on).toBe(false);
  await settled();
});
