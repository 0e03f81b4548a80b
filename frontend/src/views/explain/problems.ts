/** Finds the position of an error message in the text: the line, document or object that it names. */
import { documentsOf, entriesOf, locate, stepsOf } from '../objects/yamlpath';
import { lineOf, objectsIn } from './manifest';

/** Returns the line that a message names itself, in English or Korean. */
export function namedLine(sentence: string): number | undefined {
  const [, english, korean] = /\bline (\d+)|\b(\d+)행/.exec(sentence) ?? [];
  return Number(english ?? korean) || undefined;
}

export function lineOfProblem(text: string, sentence: string): number | undefined {
  const line = namedLine(sentence);
  if (line) return line;
  const object = objectsIn(text).find((one) => one.name !== '' && new RegExp(`\\b${one.kind} "?(?:${escaped(one.namespace || 'default')}/)?${escaped(one.name)}(?![\\w.-])`).test(sentence));
  if (object) return lineOf(text, object, stepsOf(/\b(?:metadata|spec|status)\.[\w.[\]/-]*[\w\]]/.exec(sentence)?.[0] ?? ''));
  const path = /^([a-zA-Z]+(?:\[\d+\]|\.[a-zA-Z]+)*):/.exec(sentence)?.[1];
  const field = path ? locate(entriesOf(text), stepsOf(path)) : null;
  if (field && field.path.length > 0) return lineAt(text, field.at.from);
  const number = /\bdocument (\d+)/.exec(sentence)?.[1];
  const [root, first] = (number ? documentsOf(text)[Number(number) - 1] : undefined) ?? [];
  return root ? lineAt(text, (first ?? root).at.from) : undefined;
}

const lineAt = (text: string, at: number) => text.slice(0, at).split('\n').length;

const escaped = (name: string) => name.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
