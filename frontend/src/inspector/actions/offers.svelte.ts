/** Keeps the server's actions for a subject up to date. Create it in a component's script. */
import { untrack } from 'svelte';
import { clicks } from '../../actions/menus/click.svelte';
import { addressOf, fetchOffers } from '../../actions/menus/groups';
import { access } from '../../state/access.svelte';
import type { Subject } from '../../state/menu.svelte';
import { store } from '../../state/store.svelte';
import type { OfferGroup } from '../../wire';
import { Loader } from '../loader.svelte';
import { Throttled } from '../throttled.svelte';

export function followOffers(subject: () => Subject): Loader<OfferGroup[]> {
  const loader = new Loader<OfferGroup[]>();
  const address = $derived(addressOf(subject()));
  let [changes, asked] = [0, ''];
  const version = new Throttled(() => {
    // Reading the tables subscribes to their changes. What a viewer is offered does not change.
    if (access.actsHere) for (const type of ['object', 'pod', 'node'] as const) store.table(type);
    return (changes += 1);
  });
  $effect(() => {
    const [key, isSame] = [`${address} ${version.value} ${clicks.ended} ${store.restoring}`, asked === address];
    // A slow run gets one request at a time; otherwise each answer would be outdated by the next request.
    if (isSame && loader.loading) return;
    asked = address;
    untrack(() => void loader.ask(key, () => fetchOffers([subject()]), isSame));
  });
  return loader;
}
