/** What the presenter's window shows about the class. */
import { onMount } from 'svelte';
import { Loader } from '../inspector/loader.svelte';
import { apiOf } from '../state/api';
import { t } from '../text/index.svelte';
import type { Roster, RosterRow } from '../wire';

const EVERY_MS = 1500;

/** It is asked for as long as a component shows it. */
export function polled<T>(request: () => Promise<T>): Loader<T> {
  const loader = new Loader<T>();
  onMount(() => {
    const ask = () => loader.loading || loader.ask(Date.now(), request, true);
    const timer = setInterval(ask, EVERY_MS);
    void ask();
    return () => clearInterval(timer);
  });
  return loader;
}

export const liveRoster = (): Loader<Roster> => polled(apiOf('main').roster);

export function studentName({ student, student_id, name }: Pick<RosterRow, 'student' | 'student_id' | 'name'>): string {
  return `${student_id} ${name}`.trim() || (student ? t('roster.student', { number: student }) : t('roster.who'));
}
