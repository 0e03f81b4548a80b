/** Follows the subject on the screen: a scene's marks, else the selection, else the flow in focus. */
import { untrack } from 'svelte';
import { faultPanel } from '../../state/panel.svelte';
import { choiceOf } from '../figure/addresses';
import { type Choice, route } from '../../state/route.svelte';
import { store } from '../../state/store.svelte';
import { player } from '../../player/player.svelte';
import { camera } from './camera.svelte';
import { hostOfChoice, type Subject, subjectOf } from './subject';

/** Cards stay in place for the second click of a double click, and between two flows. */
const CHANGES_MS = 600;
const ENDS_MS = 2000;

const hostOf = (choice: Choice | null) => hostOfChoice(choice, (uid) => store.table('pod').get(`pod/${uid}`));
const among = (hosts: readonly string[]) => subjectOf(hosts.map((name) => store.table('host').get(`host/${name}`)?.role));

/** Create it while a component starts. */
export class Attention {
  /** The host of the selection. */
  readonly host = $derived(hostOf(route.choice));
  private readonly marked = $derived(among((player.focus?.marks ?? []).map((mark) => hostOf(choiceOf(mark)))));
  private readonly wanted = $derived.by(() => {
    const flow = store.table('flow').get(`flow/${route.choice?.kind === 'flow' ? route.choice.id : store.pace.focus}`);
    return among([this.host]) ?? among([flow?.subject.split('/')[0] ?? '']);
  });
  private settled = $state<Subject>(untrack(() => this.wanted));
  readonly subject: Subject = $derived(this.marked ?? this.settled);

  constructor() {
    $effect(() => {
      const { wanted } = this;
      // Nothing moves under a zoomed view, an opened card, or a line that is being drawn.
      if (camera.moved || route.open || faultPanel.cutting) return;
      const timer = setTimeout(() => (this.settled = wanted), wanted ? CHANGES_MS : ENDS_MS);
      return () => clearTimeout(timer);
    });
  }
}
