/** A new version of an object may arrive while somebody is about to type. */
import { diff } from '@codemirror/merge';
import { ChangeSet, type EditorSelection } from '@codemirror/state';

const SCAN_LIMIT = 500;

/** The same place in another version of a text. */
export function samePlace(selection: EditorSelection, before: string, after: string): EditorSelection {
  const changes = diff(before, after, { scanLimit: SCAN_LIMIT }).map(({ fromA, toA, fromB, toB }) => ({
    from: fromA,
    to: toA,
    insert: after.slice(fromB, toB),
  }));
  return selection.map(ChangeSet.of(changes, before.length, '\n'));
}
