import { readFileSync } from 'node:fs';
import js from '@eslint/js';
import svelte from 'eslint-plugin-svelte';
import { defineConfig, globalIgnores } from 'eslint/config';
import typescript from 'typescript-eslint';

const skipped = readFileSync(`${import.meta.dirname}/eslint-skipped.txt`, 'utf8')
  .split('\n')
  .filter((line) => line && !line.startsWith('#'));

export default defineConfig(
  globalIgnores(['src/generated', ...skipped]),
  js.configs.recommended,
  typescript.configs.recommended,
  typescript.configs.stylistic,
  svelte.configs.recommended,
  { files: ['**/*.svelte', '**/*.svelte.ts'], languageOptions: { parserOptions: { parser: typescript.parser } } },
  {
    rules: {
      'no-undef': 'off', // svelte-check knows the browser's names
      eqeqeq: ['error', 'smart'],
      'no-console': ['error', { allow: ['warn', 'error'] }],
      'max-lines': ['error', 300],
      '@typescript-eslint/consistent-type-imports': 'error',
    },
  },
);
