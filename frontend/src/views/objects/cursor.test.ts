import { EditorSelection } from '@codemirror/state';
import { expect, it } from 'vitest';
import { samePlace } from './cursor';

it('keeps a selection on its words when the lines around it change', () => {
  const before = 'version: "9"\nspec:\n  replicas: 1\nstatus: {}\n';
  const after = 'writer: other\nversion: "10"\nspec:\n  replicas: 1\nstatus:\n  ready: 1\n';
  const start = before.indexOf('replicas');
  const { from, to } = samePlace(EditorSelection.single(start, start + 'replicas: 1'.length), before, after).main;
  expect(after.slice(from, to)).toBe('replicas: 1');
});
