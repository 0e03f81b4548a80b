/** The moments and arrows that the Overview shows at the instant on the screen: those of a lesson's step, or of the latest action. */
import { leadingFlow } from '../../../model/moments';
import { player } from '../../../player/player.svelte';
import { reducedMotion } from '../../../settings/settings.svelte';
import { route } from '../../../state/route.svelte';
import { store, type Tables } from '../../../state/store.svelte';
import { traces } from '../../../state/traces.svelte';
import type { HopRecord } from '../../../wire';
import { exchangesOf, hopsOfStep } from '../arrows';
import { SCHEDULER } from '../layout/plane';
import type { Focus } from '../subject/focus';
import type { Subjects } from '../subjects';
import { cardOf, decisionOf, drawnAt, totalOf, verdictsOf } from './drawn';

/** After so long a wait, what a flow does next is drawn anew. */
const LONG_WAIT_NS = 40e9;
const FADES_AFTER_MS = 10_000;
/** The share of a moment in which things travel. Then they change. */
const TRAVELS = 0.75;

export class Played {
  /** Null: the picture has no control plane, so nothing is played. */
  private readonly subjects: () => Subjects | null;
  private readonly focus: () => Focus | null;
  private readonly all = $derived([...store.table('moment').values()].sort((a, b) => a.from_ns - b.from_ns));
  /** The flow whose arrows are drawn: the one in focus, unless that came with a command whose Pod is followed. */
  private readonly flow = $derived.by(() => {
    if (route.choice?.kind === 'flow') return route.choice.id;
    const { focus } = store.pace;
    const hasMoments = this.all.some(({ flow }) => flow === focus);
    return store.moment?.flow ?? (hasMoments ? leadingFlow(this.all) : focus);
  });
  private readonly own = $derived.by(() => {
    const sinceNs = player.focus?.since_ns;
    if (!this.subjects()) return [];
    return this.all.filter(
      (each) =>
        each.kind !== 'fault' &&
        each.kind !== 'vote' &&
        (sinceNs === undefined ? each.flow === this.flow : each.time_ns >= sinceNs),
    );
  });
  /** Those that have begun. Others have happened at the same instant, and come after the one that is being played. */
  private readonly begun = $derived(this.own.filter(({ from_ns }) => from_ns <= (store.moment?.from_ns ?? Infinity)));
  readonly moments = $derived.by(() => (traces.areFaded || this.focus()?.isStory === false ? [] : this.begun));
  /** The end of the flow's latest long wait, such as that for an eviction. A flow that the user has chosen is drawn whole. */
  private readonly fromNs = $derived(
    route.choice?.kind === 'flow'
      ? 0
      : (this.own.findLast(
          ({ time_ns, pod }, at) => !pod && time_ns - (this.own[at - 1]?.time_ns ?? time_ns) > LONG_WAIT_NS,
        )?.time_ns ?? 0),
  );
  private readonly coming = $derived(this.own.slice(this.begun.length));
  /** It is being played, or waits for a later moment of its Pod. */
  readonly isOn = $derived.by(() => {
    const last = this.begun.at(-1);
    if (!last || store.moment) return !!last;
    const goesOn = store.isBehind || !!store.prepared || store.direction === 1;
    return (
      goesOn &&
      !!last.pod &&
      store.timeline.moments.some(({ pod, from_ns }) => pod === last.pod && from_ns > last.from_ns)
    );
  });

  /** The records at the later instants that are known already, and at the beginning of what is shown. */
  readonly instants = $derived(player.focus ? store.stepTables : store.endTables);
  private readonly beganNs = $derived(
    traces.areFaded ? undefined : store.table('flow').get(`flow/${this.flow}`)?.started_ns,
  );
  readonly before: Tables = $derived(
    (player.focus ? this.instants[0] : this.beganNs !== undefined && store.tablesAt(this.beganNs)) || store,
  );
  /** All moments of a lesson's step, also those that are still to come. */
  readonly ofStep = $derived(
    [...(this.instants.at(-1) ?? store).table('moment').values()].filter(
      ({ time_ns }) => time_ns >= (player.focus?.since_ns ?? Infinity),
    ),
  );
  private readonly hops = $derived(
    this.hopsIn(store).filter(
      ({ event }) => !this.coming.some((each) => each.kind === 'message' && each.event === event),
    ),
  );
  readonly exchanges = $derived(
    traces.areFaded ? [] : exchangesOf(this.hops, this.hopsIn(this.instants.at(-1) ?? store)),
  );

  readonly progress = $derived(
    !store.moment || reducedMotion()
      ? 1
      : (store.ns - store.moment.from_ns) / (store.moment.to_ns - store.moment.from_ns),
  );
  readonly travelled = $derived((1 - Math.cos(Math.PI * Math.min(1, this.progress / TRAVELS))) / 2);
  readonly card = $derived.by(() => {
    const last = this.moments.findLast(({ pod, subject, kind }) => pod || (subject && kind === 'message'));
    return this.isOn && (!last?.is_last || last === store.moment) ? cardOf(this.moments) : null;
  });
  /** The uid of the Pod that the card stands for, until it has reached its slot. */
  readonly travelling = $derived(
    this.card && (this.card.place !== 'node' || (this.card.moved === store.moment && this.travelled < 1))
      ? this.card.pod
      : '',
  );

  /** A story shows it only in the steps that are about the scheduler. */
  readonly decision = $derived.by(() =>
    this.focus()?.roles.includes(SCHEDULER) === false ? [] : decisionOf(this.moments),
  );
  readonly verdicts = $derived(verdictsOf(this.decision));
  private readonly isChosen = $derived(this.decision.some(({ kind }) => kind === 'choice'));
  readonly isDeciding = $derived(
    this.isOn &&
      this.decision.length > 0 &&
      !this.decision.some(({ kind }) => kind === 'bound') &&
      (this.isChosen || this.decision[0]!.time_ns === store.moment?.time_ns),
  );
  /** The scheduler's choice is still to come: no worker is faint, or the winner would stand out. */
  readonly isUndecided = $derived(!this.isChosen && this.ofStep.some(({ kind }) => kind === 'choice'));
  /** The highest score above what all nodes get. It is known from the start, so that the bars have one scale. */
  readonly mostPoints = $derived(
    Math.max(
      0,
      ...[...verdictsOf(decisionOf([...this.decision, ...this.coming])).values()].map(
        (each) => totalOf(each) - (each.scores[0]?.points ?? 0),
      ),
    ),
  );
  /** The node that a draw by lot points at. */
  readonly drawn = $derived(store.moment?.kind === 'lot' ? drawnAt(store.moment, this.progress) : '');

  constructor(subjects: () => Subjects | null, focus: () => Focus | null) {
    [this.subjects, this.focus] = [subjects, focus];
  }

  private hopsIn(tables: Tables): HopRecord[] {
    const sinceNs = player.focus?.since_ns;
    if (sinceNs === undefined && store.story && route.choice?.kind !== 'flow') {
      const { actors = [], decision } = this.focus() ?? {};
      return hopsOfStep([...store.table('hop').values()], store.story, actors, decision?.controller);
    }
    return [...tables.table('hop').values()].filter(({ flow, last_ns, source, target }) =>
      sinceNs === undefined
        ? flow === this.flow && last_ns >= this.fromNs
        : last_ns >= sinceNs && this.subjects()?.hasRole(source) && this.subjects()?.hasRole(target),
    );
  }

  /** Call it while a component is made. Nothing fades in a lesson, before a story's result, in the past, during a pause, or of a flow that the user has chosen. */
  fadeWhenOld(): void {
    const { story } = $derived(store);
    const goesOn = $derived(this.isOn || store.isBehind || (!!story && story.whole.state !== 'done'));
    const stays = $derived(player.on || goesOn || !store.live || route.choice?.kind === 'flow');
    const shown = $derived.by(() => {
      if (stays) return '';
      if (story) return `${story.whole.id} ${story.index}`;
      return this.hops.length + this.begun.length === 0 ? '' : `${this.flow} ${this.hops.length} ${this.begun.length}`;
    });
    const isPaused = $derived(store.pace.paused);
    $effect.pre(() => {
      void shown;
      return () => (traces.areFaded = false);
    });
    // What was old already when the map was opened does not appear at all.
    let isOpening = true;
    $effect.pre(() => {
      if (!isOpening || store.table('host').size === 0) return;
      isOpening = false;
      const times = story ? [story.step.time_ns] : this.hops.map(({ last_ns }) => last_ns);
      if (shown && !isPaused && times.every((ns) => ns < store.ns - FADES_AFTER_MS * 1e6)) traces.areFaded = true;
    });
    $effect(() => {
      if (!shown || isPaused || traces.areFaded) return;
      const timer = setTimeout(() => (traces.areFaded = true), FADES_AFTER_MS);
      return () => clearTimeout(timer);
    });
  }
}
