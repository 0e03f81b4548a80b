/** Tells the borders of a graph from which sides arrows reach the things in them. */
import { getContext, setContext } from 'svelte';
import type { Border, Box } from '../../wire';

/** The ids of the things that have an arrow to or from an earlier column, a later one, or their own. */
export type Joins = Record<'before' | 'after' | 'within', ReadonlySet<string>>;

const KEY = Symbol('joins');

export const idsOf = (item: Box | Border): string[] => [
  item.id,
  ...(item.type === 'border' ? item.items.flatMap(idsOf) : []),
];
export const provideJoins = (read: () => Joins): unknown => setContext(KEY, read);
/** Undefined outside a graph. */
export const useJoins = (): (() => Joins) | undefined => getContext(KEY);
