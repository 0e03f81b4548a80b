/** An object at the instant on the screen. Components that show the same object share their requests. */
import { untrack } from 'svelte';
import { api } from '../state/api';
import { Polled } from '../state/polled.svelte';
import { store } from '../state/store.svelte';
import type { ObjectReply } from '../wire';

export interface ObjectName {
  resource: string;
  namespace: string;
  name: string;
}

interface Shared {
  polled?: Polled<ObjectReply>;
  users: number;
  stop?: () => void;
}

const shared: Record<string, Shared | undefined> = {};

export const idOf = ({ resource, namespace, name }: ObjectName): string => `object/${resource}/${namespace}/${name}`;

function start({ resource, namespace, name }: ObjectName): Shared {
  const entry: Shared = { users: 0 };
  entry.stop = $effect.root(() => {
    entry.polled = new Polled(
      () => api.object(resource, namespace, name, { at_ns: Math.round(store.ns) }),
      () => [store.second, store.table('object'), store.table('pod'), store.table('node')],
    );
  });
  return entry;
}

/** Creates an effect. `value` is null until the answer comes, and while the object does not exist. */
export function shownObject(named: () => ObjectName): { readonly value: ObjectReply | null; readonly failed: string } {
  const id = $derived(idOf(named()));
  let polled = $state.raw<Polled<ObjectReply>>();
  $effect(() => {
    const key = id;
    const entry = (shared[key] ??= untrack(() => start(named())));
    entry.users += 1;
    polled = entry.polled;
    return () => {
      entry.users -= 1;
      if (entry.users > 0) return;
      entry.stop?.();
      delete shared[key];
    };
  });
  return {
    get failed() {
      return polled?.failed ?? '';
    },
    get value() {
      return polled && !polled.failed ? polled.value : null;
    },
  };
}
