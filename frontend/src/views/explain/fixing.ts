/** Describes a fix, and applies it to the text by changing only the necessary fields. */
import { settings } from '../../settings/settings.svelte';
import { allOf } from '../../text/clauses';
import { localize } from '../../text/index.svelte';
import type { FixView, ObjectEdit } from '../../wire';
import { objectOf, withField, withObject, withoutObject, type Named } from './manifest';
import type { Value } from './yamledit';

export function fixText(fix: FixView): string {
  const text = allOf(fix.changes.map((change) => localize(change.text)));
  return settings.language === 'ko' ? text : `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}

export function applied(text: string, fix: FixView): string {
  return fix.edits.reduce(edited, text);
}

function edited(text: string, edit: ObjectEdit): string {
  const [before, after] = [edit.old as Value, edit.new as Value];
  if (after === null) return withoutObject(text, edit);
  if (before === null) return withObject(text, after);
  const workload = edit.kind === 'Pod' && !objectOf(text, edit) ? workloadOf(text, edit) : undefined;
  return changes(before, after, workload ? ['spec', 'template'] : []).reduce((left, { path, value }) => withField(left, workload ?? edit, path, value), text);
}

/** The workload in the text that stands for a Pod which does not exist yet. A Deployment's ReplicaSet then has its name. */
function workloadOf(text: string, edit: ObjectEdit): Named | undefined {
  const owner = (edit.old?.metadata as { ownerReferences?: Named[] } | undefined)?.ownerReferences?.[0];
  return owner && [owner.kind, 'Deployment'].map((kind) => objectOf(text, { kind, name: owner.name, namespace: edit.namespace })).find((one) => one);
}

interface Changed {
  path: (string | number)[];
  value: Value | undefined;
}

/** The smallest set of changed fields. A list whose length has changed counts as one field. */
function changes(before: Value | undefined, after: Value | undefined, path: (string | number)[]): Changed[] {
  if (JSON.stringify(before) === JSON.stringify(after)) return [];
  if (isMap(before) && isMap(after)) {
    const keys = [...new Set([...Object.keys(before), ...Object.keys(after)])];
    return keys.flatMap((key) => changes(before[key], after[key], [...path, key]));
  }
  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length) return after.flatMap((item, i) => changes(before[i], item, [...path, i]));
  return [{ path, value: Array.isArray(after) && after.length === 0 ? undefined : after }];
}

const isMap = (value: Value | undefined): value is { [key: string]: Value } => value !== null && typeof value === 'object' && !Array.isArray(value);
