import { svelte } from '@sveltejs/vite-plugin-svelte';
import { defineConfig } from 'vite';
import { savedPage } from './scripts/saved.ts';

// The server's page shell reads manifest.json to find the hashed names of the entry and its styles.
export default defineConfig({
  base: './', // a proxy may serve the page below any path
  plugins: [svelte(), savedPage()],
  publicDir: false,
  worker: { format: 'es' },
  build: {
    outDir: '../static/build',
    emptyOutDir: true,
    manifest: 'manifest.json',
    license: { fileName: 'licences.md' },
    target: 'es2022',
    chunkSizeWarningLimit: 700,
    rolldownOptions: {
      input: 'src/main.ts',
    },
  },
});
