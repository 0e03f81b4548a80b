/** Changes a field of a YAML or JSON text and keeps everything else: comments, order and quotes. */
import { isFlow, type Entry, type Step } from '../objects/yamlpath';

export type Value = null | boolean | number | string | Value[] | { [key: string]: Value };

/** The text with `value` at `path` of a document; undefined removes the field. */
export function put(text: string, entries: readonly Entry[], path: readonly Step[], value: Value | undefined): string {
  const there = find(entries, path);
  if (value === undefined) return there ? without(text, entries, there) : text;
  if (there) return replaced(text, there, value);
  if (entries.length === 0) return `${text.trimEnd()}${text.trim() === '' ? '' : '\n'}${emit(nested(path, value), 0)}\n`;
  let depth = path.length - 1;
  let above = find(entries, path.slice(0, depth));
  while (!above && depth > 0) above = find(entries, path.slice(0, --depth));
  if (!above) return text;
  const rest = path.slice(depth);
  if (above.kind === 'scalar' || isFlow(text, above)) return replaced(text, above, merged(valueOf(entries, above.path), rest, value));
  const column = columnOf(text, entries, above);
  const line = typeof rest[0] === 'number' ? `- ${emit(nested(rest.slice(1), value), column + 2)}` : emit({ [String(rest[0])]: nested(rest.slice(1), value) }, column);
  const end = text.slice(0, above.value.to).trimEnd().length;
  const stop = text.indexOf('\n', end);
  const at = stop < 0 ? text.length : stop;
  return `${text.slice(0, at)}\n${' '.repeat(column)}${line}${text.slice(at)}`;
}

/** The node at a path. */
export function valueOf(entries: readonly Entry[], path: readonly Step[] = []): Value {
  const built = new Map<string, Value>();
  let root: Value = null;
  const inside = entries.filter((entry) => path.every((step, i) => entry.path[i] === step));
  for (const entry of inside) {
    const made: Value = entry.kind === 'map' ? {} : entry.kind === 'list' ? [] : (entry.scalar ?? null);
    built.set(JSON.stringify(entry.path), made);
    if (entry.path.length === path.length) root = made;
    else {
      const parent = built.get(JSON.stringify(entry.path.slice(0, -1)));
      const step = entry.path.at(-1)!;
      if (Array.isArray(parent)) parent[Number(step)] = made;
      else if (parent !== null && typeof parent === 'object') parent[String(step)] = made;
    }
  }
  return root;
}

export function find(entries: readonly Entry[], path: readonly Step[]): Entry | null {
  return entries.find((entry) => entry.path.length === path.length && entry.path.every((step, i) => step === path[i])) ?? null;
}

/** A value as block YAML; lines after the first are indented by `column`. */
export function emit(value: Value, column: number): string {
  const pad = `\n${' '.repeat(column)}`;
  if (Array.isArray(value)) return value.length === 0 ? '[]' : value.map((item) => `- ${emit(item, column + 2)}`).join(pad);
  if (value === null || typeof value !== 'object') return scalar(value);
  const lines = Object.entries(value).map(([key, inner]) => {
    if (Array.isArray(inner) && inner.length > 0) return `${scalar(key)}:${pad}${emit(inner, column)}`;
    const deep = inner !== null && typeof inner === 'object' && !Array.isArray(inner) && Object.keys(inner).length > 0;
    return deep ? `${scalar(key)}:${pad}  ${emit(inner, column + 2)}` : `${scalar(key)}: ${emit(inner, column)}`;
  });
  return lines.length === 0 ? '{}' : lines.join(pad);
}

function scalar(value: null | boolean | number | string): string {
  if (typeof value !== 'string') return String(value);
  const plain = /^[A-Za-z_./][\w./@-]*$/.test(value) && !/^(true|false|yes|no|on|off|null|y|n)$/i.test(value);
  return plain ? value : JSON.stringify(value);
}

function nested(path: readonly Step[], value: Value): Value {
  return path.reduceRight<Value>((inner, step) => (typeof step === 'number' ? [inner] : { [step]: inner }), value);
}

function merged(into: Value, path: readonly Step[], value: Value): Value {
  const [step, ...rest] = path;
  if (step === undefined) return value;
  if (typeof step === 'number') {
    const list = Array.isArray(into) ? [...into] : [];
    list[Math.min(step, list.length)] = merged(list[step] ?? null, rest, value);
    return list;
  }
  const map = into !== null && typeof into === 'object' && !Array.isArray(into) ? into : {};
  return { ...map, [step]: merged(map[step] ?? null, rest, value) };
}

const lineStart = (text: string, at: number) => text.lastIndexOf('\n', at - 1) + 1;

function columnOf(text: string, entries: readonly Entry[], above: Entry): number {
  const first = entries.find((entry) => entry.path.length === above.path.length + 1 && above.path.every((step, i) => entry.path[i] === step));
  if (!first) return 0;
  const start = lineStart(text, first.at.from);
  return above.kind === 'list' ? text.slice(start, first.at.from).lastIndexOf('-') : first.at.from - start;
}

/** A value as JSON, indented like the text around the position `at`. */
export function emitJson(value: Value, text: string, at: number): string {
  const step = /[{[]\r?\n([ \t]+)"/.exec(text)?.[1];
  const indent = /^[ \t]*/.exec(text.slice(lineStart(text, at), at))![0];
  return JSON.stringify(value, null, step).replaceAll('\n', `\n${indent}`);
}

function replaced(text: string, entry: Entry, value: Value): string {
  // Block YAML is not allowed inside braces, but JSON is.
  if (entry.inFlow || (entry.path.length === 0 && isFlow(text, entry))) {
    const { from, to } = entry.value;
    return `${text.slice(0, from)}${emitJson(value, text, from)}${text.slice(to)}`;
  }
  const step = entry.path.at(-1);
  const column = entry.at.from - lineStart(text, entry.at.from);
  const made = typeof step === 'string' ? emit({ [step]: value }, column) : emit(value, column);
  const end = Math.max(text.slice(0, entry.value.to).trimEnd().length, entry.at.to);
  return `${text.slice(0, entry.at.from)}${made}${text.slice(end)}`;
}

function without(text: string, entries: readonly Entry[], entry: Entry): string {
  const above = find(entries, entry.path.slice(0, -1));
  const siblings = entries.filter((other) => other.path.length === entry.path.length && entry.path.slice(0, -1).every((step, i) => other.path[i] === step));
  // Removing the last field removes the mapping too; a flow mapping such as `{a: 1}` is rewritten as a whole.
  if (above && siblings.length === 1 && above.path.length > 0) return without(text, entries, above);
  if (above && isFlow(text, above)) {
    const value = valueOf(entries, above.path);
    const step = entry.path.at(-1)!;
    const left = Array.isArray(value) ? value.filter((_, i) => i !== step) : Object.fromEntries(Object.entries(value as Record<string, Value>).filter(([key]) => key !== step));
    return replaced(text, above, left);
  }
  const isItem = typeof entry.path.at(-1) === 'number';
  const from = isItem ? text.lastIndexOf('-', entry.at.from) : entry.at.from;
  const end = Math.max(text.slice(0, entry.value.to).trimEnd().length, entry.at.to);
  const next = siblings[siblings.indexOf(entry) + 1];
  const start = lineStart(text, from);
  if (text.slice(start, from).trim() === '') {
    const stop = text.indexOf('\n', end);
    return text.slice(0, start) + (stop < 0 ? '' : text.slice(stop + 1));
  }
  // The first field of a list item is on the line of the dash, so the next field moves there.
  return next ? text.slice(0, from) + text.slice(next.at.from) : text.slice(0, from) + text.slice(end);
}
