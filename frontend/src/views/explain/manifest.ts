/** Finds the objects in a pasted text, with several documents and Lists, and changes fields in them. */
import { documentsOf, entriesOf, locate, type Entry, type Step } from '../objects/yamlpath';
import { emit, emitJson, find, put, valueOf, type Value } from './yamledit';

export interface Named {
  kind: string;
  namespace: string;
  name: string;
}

export interface Placed extends Named {
  /** The fields of its document. */
  entries: readonly Entry[];
  /** Its path in the document: empty, or an item of a List. */
  prefix: Step[];
}

let known: { text: string; objects: Placed[] } | null = null;

/** Every object, in the order of the text. The result is cached, because the text may be long. */
export function objectsIn(text: string): Placed[] {
  if (known?.text !== text) known = { text, objects: documentsOf(text).flatMap(objectsOf) };
  return known.objects;
}

function objectsOf(entries: readonly Entry[]): Placed[] {
  const kind = String(find(entries, ['kind'])?.scalar ?? '');
  const items = find(entries, ['items']);
  if (!kind.endsWith('List') || items?.kind !== 'list') return kind ? [placed(entries, [], kind)] : [];
  const own = new Map<Step, Entry[]>();
  for (const entry of entries) {
    const [first, step] = entry.path;
    if (first !== 'items' || step === undefined) continue;
    const list = own.get(step);
    if (list) list.push(entry);
    else own.set(step, [entry]);
  }
  return [...own].map(([step, list]) => placed(list, ['items', step], ''));
}

function placed(own: readonly Entry[], prefix: Step[], kind: string): Placed {
  const at = (...path: Step[]) => find(own, [...prefix, ...path])?.scalar;
  return {
    entries: own, prefix, kind: kind || String(at('kind') ?? ''), namespace: String(at('metadata', 'namespace') ?? ''), name: String(at('metadata', 'name') ?? ''),
  };
}

export function objectOf(text: string, wanted: Named): Placed | undefined {
  const space = (one: Named) => one.namespace || 'default';
  return objectsIn(text).find((one) => one.kind === wanted.kind && one.name === wanted.name && space(one) === space(wanted));
}

/** The text with a field of one object changed; undefined removes the field. */
export function withField(text: string, wanted: Named, path: readonly Step[], value: Value | undefined): string {
  const object = objectOf(text, wanted);
  return object ? put(text, object.entries, [...object.prefix, ...path], value) : text;
}

export function withoutObject(text: string, wanted: Named): string {
  const object = objectOf(text, wanted);
  if (!object) return text;
  if (object.prefix.length > 0) return put(text, rootOf(text, object), object.prefix, undefined);
  const root = object.entries[0]!;
  const before = text.slice(0, root.value.from);
  const after = text.slice(root.value.to);
  if (isJson(text)) return `${before}${after.trimStart()}`;
  const cut = before.lastIndexOf('\n---');
  const next = /^\s*---[^\n]*\n/.exec(after);
  const start = cut >= 0 ? before.slice(0, cut + 1) : '';
  return next ? `${start}${cut >= 0 ? '---\n' : ''}${after.slice(next[0].length)}` : `${start}${after.trim() === '' ? '' : after}`;
}

function rootOf(text: string, object: Placed): readonly Entry[] {
  return documentsOf(text).find((entries) => entries.some((entry) => entry.at.from === object.entries[0]!.at.from && entry.path.length === 2)) ?? object.entries;
}

/** Whether a text is one JSON object, or several in a row. */
const isJson = (text: string) => /^\s*\{\s*"/.test(text) && !/^---/m.test(text);

export const withObject = (text: string, document: Value): string => withDocument(text, emit(document, 0));

/** The text with another object, which is given as YAML. A JSON text gets it as JSON, in its last List if it ends with one. */
export function withDocument(text: string, yaml: string): string {
  if (!isJson(text)) return text.trim() === '' ? `${yaml}\n` : `${text.trimEnd()}\n---\n${yaml}\n`;
  const [object, last] = [valueOf(entriesOf(yaml)), documentsOf(text).at(-1) ?? []];
  if (find(last, ['items'])?.kind === 'list') return put(text, last, ['items', Infinity], object);
  return `${text.trimEnd()}\n${emitJson(object, text, 0)}\n`;
}

/** The line, counted from 1, of an object or of a field in it (the nearest one above it, if it is not there). */
export function lineOf(text: string, wanted: Named, path: readonly Step[] = []): number | undefined {
  const object = objectOf(text, wanted);
  if (!object) return undefined;
  const name = find(object.entries, [...object.prefix, 'metadata', 'name']);
  const entry = path.length > 0 ? locate(object.prefix.length > 0 ? rootOf(text, object) : object.entries, [...object.prefix, ...path]) : name;
  const at = (entry && entry.path.length > object.prefix.length ? entry : (name ?? object.entries[0]))?.at.from ?? 0;
  return text.slice(0, at).split('\n').length;
}
