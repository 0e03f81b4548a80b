/** The search field of Objects: terms of a label selector as in `kubectl get -l`, and words of any column. */
import type { ObjectRow } from '../../wire';

type Test = (row: ObjectRow) => boolean;

const TERM = /([\w./-]+)\s+(in|notin)\s*\(([^)]*)\)?|([\w./-]+)\s*(!=|==?)\s*([\w.-]*)|!([\w./-]+)|[^\s,]+/g;
const texts = new WeakMap<ObjectRow, string>();

function textOf(row: ObjectRow): string {
  let text = texts.get(row);
  if (text === undefined) {
    text = `${row.name} ${row.kind} ${row.resource} ${row.namespace} ${row.summary}`;
    for (const cell of row.wide) if (typeof cell === 'string') text += ` ${cell}`;
    for (const key in row.labels) text += ` ${key} ${row.labels[key]}`;
    text = text.toLowerCase();
    texts.set(row, text);
  }
  return text;
}

function labelIn(key: string, values: readonly (string | undefined)[], isWanted: boolean): Test {
  return ({ labels }) => values.includes(labels[key]) === isWanted;
}

function testOf([word, setKey, setOperator, values = '', key, operator, value, absent]: RegExpMatchArray): Test {
  if (setKey) return labelIn(setKey, values.trim().split(/\s*,\s*/), setOperator === 'in');
  if (key) return labelIn(key, [value], operator !== '!=');
  if (absent) return ({ labels }) => !Object.hasOwn(labels, absent);
  const wanted = word.toLowerCase();
  return (row) => textOf(row).includes(wanted);
}

/** The rows that match every term. Spaces or commas separate the terms. */
export function matching(rows: readonly ObjectRow[], search: string): ObjectRow[] {
  const tests = [...search.matchAll(TERM)].map(testOf);
  return rows.filter((row) => tests.every((test) => test(row)));
}
