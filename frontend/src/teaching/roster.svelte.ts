/** The class's progress in exercises, asked for as long as a component shows it. */
import { onMount } from 'svelte';
import { Loader } from '../inspector/loader.svelte';
import { apiOf } from '../state/api';
import type { Roster } from '../wire';

const EVERY_MS = 1500;

export function liveRoster(): Loader<Roster> {
  const loader = new Loader<Roster>();
  onMount(() => {
    const ask = () => loader.loading || loader.ask(Date.now(), apiOf('main').roster, true);
    const timer = setInterval(ask, EVERY_MS);
    void ask();
    return () => clearInterval(timer);
  });
  return loader;
}
