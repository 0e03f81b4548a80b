import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vitest/config';

export default defineConfig({
  plugins: [svelte()],
  test: {
    testTimeout: 300_000, // it only ends a test that hangs
    hookTimeout: 300_000,
    projects: [
      { extends: true, test: { name: 'units', environment: 'node', include: ['src/**/*.test.ts'] } },
      {
        extends: true,
        resolve: { conditions: ['browser'] },
        test: {
          name: 'mounted',
          environment: 'happy-dom',
          environmentOptions: { happyDOM: { width: 1920, height: 1080 } },
          include: ['tests/*.test.ts'],
        },
      },
    ],
  },
});
