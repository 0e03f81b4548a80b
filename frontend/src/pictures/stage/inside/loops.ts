/** The control loops of a process: those that it has started, each with what it has done so far. */
import type { Items, PartOf } from './items';

export interface Loop {
  name: string;
  /** Missing in old recordings. */
  about: PartOf<'loops'>['loops'][number] | undefined;
  /** Missing until it has taken its first key. */
  work: PartOf<'controller'> | undefined;
  zones: PartOf<'zones'>['zones'];
}

/** Loops keep their place, so that they are easy to find. The most important ones come first. */
const FIRST = ['deployment', 'replicaset', 'endpointslice', 'node-lifecycle', 'taint-eviction', 'garbage-collector'];
const place = (name: string) => `${FIRST.includes(name) ? FIRST.indexOf(name) : FIRST.length} ${name}`;

export function loopsOf(items: Items): Loop[] {
  const [started, worked, zones] = [items.one('loops')?.loops ?? [], items.parts('controller'), items.one('zones')];
  return [...new Set([...started, ...worked].map(({ name }) => name))]
    .sort((a, b) => (place(a) < place(b) ? -1 : 1))
    .map((name) => ({
      name,
      about: started.find((loop) => loop.name === name),
      work: worked.find((loop) => loop.name === name),
      zones: zones?.controller === name ? zones.zones : [],
    }));
}

/** A key of a work queue, without the default namespace and the prefix that tells its kind. */
export const shortKey = (key: string): string => key.replace(/^default\//, '').replace(/^[^ ]*:/, '');
