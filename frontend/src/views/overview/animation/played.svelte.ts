/** The moments that the Overview shows at the instant on the screen: those of a lesson's step, or of the latest action. */
import { leadingFlow } from '../../../model/moments';
import { player } from '../../../player/player.svelte';
import { route } from '../../../state/route.svelte';
import { store } from '../../../state/store.svelte';
import type { HopRecord } from '../../../wire';
import { marksOf } from './marks';

/** After so long a wait, what a flow does next is drawn anew. */
const LONG_WAIT_NS = 40e9;

export class Played {
  private readonly all = $derived([...store.table('moment').values()].sort((a, b) => a.from_ns - b.from_ns));
  /** The flow whose arrows are drawn: the one in focus, unless that came with a command whose Pod is followed. */
  readonly flow = $derived.by(() => {
    const { focus } = store.pace;
    const hasMoments = this.all.some(({ flow }) => flow === focus);
    return store.moment?.flow ?? (hasMoments ? leadingFlow(this.all) : focus);
  });
  private readonly own = $derived.by(() => {
    const sinceNs = player.focus?.since_ns;
    const flow = route.choice?.kind === 'flow' ? route.choice.id : this.flow;
    return this.all.filter(
      (each) =>
        each.kind !== 'fault' &&
        each.kind !== 'vote' &&
        (sinceNs === undefined ? each.flow === flow : each.time_ns >= sinceNs),
    );
  });
  /** Those that have begun. Others have happened at the same instant, and come after the one that is being played. */
  readonly moments = $derived(this.own.filter(({ from_ns }) => from_ns <= (store.moment?.from_ns ?? Infinity)));
  /** The end of the flow's latest long wait, such as that for an eviction. A flow that the user has chosen is drawn whole. */
  readonly fromNs = $derived(
    route.choice?.kind === 'flow'
      ? 0
      : (this.own.findLast(
          ({ time_ns, pod }, at) => !pod && time_ns - (this.own[at - 1]?.time_ns ?? time_ns) > LONG_WAIT_NS,
        )?.time_ns ?? 0),
  );
  readonly coming = $derived(this.own.slice(this.moments.length));
  /** It is being played, or waits for a later moment of its Pod. */
  readonly isOn = $derived.by(() => {
    const last = this.moments.at(-1);
    if (!last || store.moment) return !!last;
    const goesOn = store.isBehind || !!store.prepared || store.direction === 1;
    return (
      goesOn &&
      !!last.pod &&
      store.timeline.moments.some(({ pod, from_ns }) => pod === last.pod && from_ns > last.from_ns)
    );
  });
  /** The uid of the Pod that is drawn as a card. */
  readonly pod = $derived.by(() => {
    const last = this.moments.findLast(({ pod }) => pod);
    return this.isOn && last && (!last.is_last || last === store.moment) ? last.pod : '';
  });
  /** Outside lessons, the followed Pod's card has a row of its own on its node, from the beginning of the animation. */
  readonly slot = $derived.by(() => {
    if (
      player.on ||
      !(store.isBehind || this.isOn) ||
      this.moments.some((each) => each.is_last && each !== store.moment)
    )
      return null;
    return (
      [...(store.endTables[0] ?? store).table('moment').values()].findLast(
        ({ flow, pod, node }) => flow === this.flow && pod && node,
      ) ?? null
    );
  });
  /** The node that gets the Pod, which therefore needs a frame. */
  readonly busy = $derived(
    [this.slot ?? this.own.findLast(({ node }) => node)].flatMap((each) => (each ? [`host:${each.node}`] : [])),
  );
  readonly marks = $derived(marksOf(this.isOn ? this.moments : [], store.moment));

  isComing({ event }: HopRecord): boolean {
    return this.coming.some((each) => each.kind === 'message' && each.event === event);
  }
}
