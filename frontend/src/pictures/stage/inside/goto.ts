/** Targets of clicks inside an opened card: the inspector, or the details of another card. */
import { route } from '../../../state/route.svelte';
import { store } from '../../../state/store.svelte';
import { objectOf } from './keyspace';

export function chooseEvent(id: number): void {
  route.choose({ kind: 'event', id });
}

/** Opens a Pod by "namespace/name" or uid; false if it does not exist at this instant. */
export function findPod(keyOrUid: string): string | null {
  if (store.table('pod').has(`pod/${keyOrUid}`)) return keyOrUid;
  for (const pod of store.table('pod').values()) if (`${pod.namespace}/${pod.name}` === keyOrUid) return pod.uid;
  return null;
}

/** Selects the object under an etcd key. */
export function chooseKey(key: string, event: number): void {
  const object = objectOf(key);
  if (object?.resource === 'pods') {
    const uid = findPod(`${object.namespace}/${object.name}`);
    if (uid) return route.choose({ kind: 'pod', id: uid });
  }
  if (object?.resource === 'nodes' && store.table('host').has(`host/${object.name}`)) return route.choose({ kind: 'host', id: object.name });
  const id = object && `object/${object.resource}/${object.namespace}/${object.name}`;
  if (id && store.table('object').has(id)) route.choose({ kind: 'object', id });
  else chooseEvent(event);
}

/** The record of an object, by "namespace/name" or name; null if it does not exist at this instant. */
export function findObject(resource: string, key: string): string | null {
  const [namespace, name] = key.includes('/') ? (key.split('/', 2) as [string, string]) : ['', key];
  const id = `object/${resource}/${namespace}/${name}`;
  return store.table('object').has(id) ? id : null;
}

export function chooseObject(resource: string, key: string): void {
  const id = findObject(resource, key);
  if (id) route.choose({ kind: 'object', id });
}
