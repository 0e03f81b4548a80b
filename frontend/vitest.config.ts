import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vitest/config';

export default defineConfig({
  plugins: [svelte()],
  test: {
    environment: 'node',
    testTimeout: 300_000, // it only ends a test that hangs
    hookTimeout: 300_000,
    include: ['src/**/*.test.ts', 'tests/**/*.test.ts'],
  },
});
