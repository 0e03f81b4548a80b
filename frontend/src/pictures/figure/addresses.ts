/** What a thing's address, such as "pod:UID", means on the page. */
import { type Choice, parseAddress } from '../../state/route.svelte';

/** "component:cp-1/etcd" as a selection; null if it cannot be selected. */
export function choiceOf(address: string): Choice | null {
  const [, kind = '', id = ''] = /^(\w+):(.+)$/.exec(address) ?? [];
  return parseAddress(`?${new URLSearchParams({ [kind]: id }).toString()}`).choice;
}

/** The attribute by which all pictures know a thing. */
export function attributeOf(address: string): Record<string, string> {
  const [, kind, id = ''] = /^(pod|component|host):(.+)$/.exec(address) ?? [];
  return kind ? { [`data-${kind}`]: id } : {};
}
