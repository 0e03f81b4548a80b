<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { copyText } from '../../parts/clipboard';
  import { flowTitle } from '../../parts/flows';
  import Icon from '../../parts/Icon.svelte';
  import { toasts } from '../../state/toasts.svelte';
  import { api } from '../../state/api';
  import { download } from '../../actions/download';
  import { route } from '../../state/route.svelte';
  import { settings, type Theme } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { presentation } from '../../settings/presentation.svelte';
  import { access } from '../../state/access.svelte';
  import '../../text/later';
  import { clockText } from '../../text/format';
  import { localize, t } from '../../text/index.svelte';
  import type { SequenceStep } from '../../wire';
  import { player } from '../../player/player.svelte';
  import Diagram from './Diagram.svelte';
  import { type Exported, mermaidText, svgText } from './export';
  import { layoutSequence } from './layout';
  import { Sequence } from './model';
  import Outline from './Outline.svelte';
  import { outlineDiagram } from './outlineExport';
  import { OutlineState } from './outlineState.svelte';
  import { SequenceSource } from './source.svelte';
  import { headOf, hostsText, roleName, rowText, wordsOf } from './words';

  const MIN_COLUMN = 92;
  const SLIDE_COLUMN = 144;
  const source = new SequenceSource();
  const outline = new OutlineState();
  const flows = $derived([...store.table('flow').values()].sort((a, b) => b.flow - a.flow));
  let picked = $state<number | null>(null);
  /** An exercise may hide the stories. */
  const current = $derived(access.may('why') ? store.story?.whole : undefined);
  const story = $derived(picked === null ? current : access.may('why') ? store.stories.findLast((each) => each.flows[0] === picked) : undefined);
  /** The flow in focus, among those of the story. If it has no messages yet, for example after a new fault, the latest flow with messages is shown. */
  const focused = $derived.by(() => {
    const own = flows.filter(({ flow }) => current?.flows.includes(flow) ?? true);
    const focus = own.find(({ flow }) => flow === store.pace.focus);
    return focus && focus.steps > 0 ? focus : (own.find((flow) => flow.steps > 0) ?? focus ?? own[0]);
  });
  /** The flow of the selected message, used if no flow is known at this instant. */
  const chosenFlow = $derived(route.choice?.kind === 'message' ? store.messages.get(route.choice.id)?.flow : undefined);
  const shown = $derived(picked ?? focused?.flow ?? current?.flows[0] ?? (chosenFlow || null));
  const record = $derived(shown === null ? undefined : store.table('flow').get(`flow/${shown}`));
  const sequence = $derived(source.value);
  let pod = $state<string | null>(null);
  /** Whether the diagram has a lane for each role, or one for each process. */
  let isByRole = $state(true);
  /** Whether the processes' diagram shows only the lecture's messages. */
  let lecture = $state(false);
  /** The event that was selected in the diagram by role, which therefore stays. */
  let clicked = 0;
  let follow = $state(true);
  let room = $state(1200);
  let opened = $state.raw<ReadonlySet<string>>(new Set());
  let menu = $state<HTMLDetailsElement>();

  onMount(() => () => {
    source.stop();
    outline.keepOnly([]);
  });
  // By role, a story is played at the same pace as on the Overview.
  $effect(() => (isByRole && !player.on ? untrack(() => store.playMoments()) : undefined));

  // Shows the selected flow, or the flow of the selected message.
  $effect(() => {
    const choice = route.choice;
    untrack(() => {
      if (choice?.kind === 'event' && choice.id === clicked && isByRole) return;
      if (choice?.kind === 'message' || choice?.kind === 'event') isByRole = false;
      if (choice?.kind === 'flow') picked = choice.id;
      else if (choice?.kind === 'message') pickFlow(store.messages.get(choice.id)?.flow ?? 0);
      else if (choice?.kind === 'event' && !sequence?.step(choice.id)) {
        api.event(choice.id).then((event) => pickFlow(event.flow), () => undefined);
      }
    });
  });
  $effect(() => {
    if (isByRole) outline.show({ flows: story?.flows ?? (shown === null ? [] : [shown]), story });
    else if (store.run && shown !== null) source.show(store.run.id, shown, record);
  });
  $effect(() => {
    void shown;
    untrack(() => {
      pod = null;
      opened = new Set();
      follow = true;
    });
  });

  const numbers = $derived((isByRole ? undefined : sequence?.numbers(pod)) ?? new Map<number, number>());
  const eventOf = $derived(new Map([...numbers].map(([event, number]) => [number, event])));
  const options = $derived({ numbers, lecture: lecture && numbers.size > 0, opened, folding: record?.kind !== 'election', words: wordsOf });
  const diagram = $derived.by(() => {
    if (!sequence || isByRole) return null;
    void settings.language;
    return layoutSequence(sequence, { ...options, width: room, column: MIN_COLUMN });
  });
  const chosen = $derived.by(() => {
    const choice = route.choice;
    if (choice?.kind === 'event') return choice.id;
    if (choice?.kind === 'message') return store.messages.get(choice.id)?.event ?? null;
    return null;
  });
  const title = $derived(isByRole && story ? localize(story.title) : record ? flowTitle(record) : '');
  const failed = $derived(isByRole ? outline.failed : source.failed);
  const happened = (number: number) => {
    const step = sequence?.step(eventOf.get(number) ?? 0);
    return step !== undefined && step.t_ns <= store.ns;
  };
  const reached = $derived(Array.from({ length: 16 }, (_, i) => happened(i + 1)).join());
  const done = $derived(reached.split(',').map((word) => word === 'true'));
  const NUMBERS = Array.from({ length: 16 }, (_, i) => i + 1);

  function pickFlow(flow: number): void {
    if (flow > 0 && flow !== shown) picked = flow;
  }

  function pick(value: string): void {
    picked = value === '' ? null : Number(value);
    route.choose(picked === null ? null : { kind: 'flow', id: picked });
  }

  function choose(step: SequenceStep): void {
    const known = step.message > 0 && store.messages.get(step.message) !== undefined;
    route.choose(known ? { kind: 'message', id: step.message } : { kind: 'event', id: step.event });
  }

  function chooseEvent(id: number): void {
    clicked = id;
    route.choose({ kind: 'event', id });
  }

  function toggle(fold: string): void {
    const next = new Set(opened);
    if (!next.delete(fold)) next.add(fold);
    opened = next;
  }

  function goTo(number: number): void {
    const step = sequence?.step(eventOf.get(number) ?? 0);
    if (step) choose(step);
  }

  /** The layout for exports: wide enough for slides, independent of the window's size. */
  function exported(): Exported {
    if (!isByRole) {
      const diagram = layoutSequence(sequence!, { ...options, width: 0, column: SLIDE_COLUMN });
      return { sequence: sequence!, diagram, head: headOf, span: [diagram.rows[0]?.tNs ?? 0, diagram.rows.at(-1)?.tNs ?? 0] };
    }
    const { lanes, bands, span } = outline;
    const heads = new Map(lanes.map(({ id, role, host }) => [id, { name: roleName(role), host }]));
    const diagram = outlineDiagram(lanes, bands, (row) => [rowText(row), hostsText(row)].filter(Boolean).join(' · '));
    return { sequence: new Sequence(0), diagram, head: (id) => heads.get(id)!, span };
  }

  function fileName(ending: string): string {
    return `${title.replace(/[^\p{L}\d_.-]+/gu, '-') || 'flow'}.${ending}`;
  }

  function saveSvg(theme: Theme): void {
    download(fileName('svg'), 'image/svg+xml', svgText(exported(), title, theme));
    menu!.open = false;
  }

  function saveMermaid(): void {
    download(fileName('mmd'), 'text/plain', mermaidText(exported(), title));
    menu!.open = false;
  }

  async function copyMermaid(): Promise<void> {
    await copyText(mermaidText(exported(), title)).then(() => toasts.say(t('sequence.copied')), (error: Error) => toasts.say(error.message, true));
    menu!.open = false;
  }
</script>

<section class="sequence column h-full" aria-label={t('view.sequence')} data-testid="sequence-view" data-flow={shown ?? ''}>
  {#if shown === null}
    <p class="empty muted text-center leading-wide">{t('sequence.nothing')}</p>
  {:else}
    <div class={['toolbar', { below: presentation.on }]} hidden={presentation.on && !presentation.hasControls} data-stays={presentation.on || undefined}>
      <label class="flow aligned min-w-0 gap-8 shrink">
        <span class={['muted', { sr: settings.phone }]}>{t('sequence.flow')}</span>
        <select data-testid="sequence-flow" value={picked === null ? '' : String(picked)} onchange={(event) => pick(event.currentTarget.value)}>
          <option value="">{t('sequence.focus', { title: current ? localize(current.title) : focused ? flowTitle(focused) : '' })}</option>
          {#each flows as flow (flow.flow)}<option value={String(flow.flow)}>{clockText(flow.started_ns)}  {flowTitle(flow)}</option>{/each}
          {#if picked !== null && !record}<option value={String(picked)}>{picked}</option>{/if}
        </select>
      </label>
      <div class="joined" role="group" aria-label={t('sequence.detail')}>
        <button class="button" aria-pressed={isByRole} data-testid="sequence-roles" onclick={() => (isByRole = true)}>{t('sequence.roles')}</button>
        <button class="button" aria-pressed={!isByRole} data-testid="sequence-all" onclick={() => (isByRole = false)}>{t('sequence.all')}</button>
      </div>
      {#if !isByRole && sequence && sequence.pods.length > 1}
        <label class="aligned min-w-0 gap-8">
          <span class="muted">{t('sequence.pod')}</span>
          <select data-testid="sequence-pod" value={pod ?? sequence.pods[0]!.pod} onchange={(event) => (pod = event.currentTarget.value)}>
            {#each sequence.pods as item (item.pod)}<option value={item.pod}>{item.pod.replace(/^default\//, '')}</option>{/each}
          </select>
        </label>
      {/if}
      {#if numbers.size > 0}
        <button class="button" aria-pressed={lecture} data-testid="sequence-lecture" onclick={() => (lecture = !lecture)}>{t('sequence.lecture')}</button>
      {/if}
      <div class="toolbar ends push-end">
      {#if !isByRole}<button class="button" aria-pressed={follow} data-testid="sequence-follow" onclick={() => (follow = !follow)}><Icon name="skip" size={1.1} />{t('sequence.follow')}</button>{/if}
      <details class="export relative" bind:this={menu}>
        <summary class="button" data-testid="sequence-export"><Icon name="save" size={1.1} /><span class={{ sr: settings.phone }}>{t('sequence.export')}</span></summary>
        <div class="popup">
          <button class="list-row nowrap" data-testid="export-svg-dark" onclick={() => saveSvg('dark')}>{t('sequence.export.dark')}</button>
          <button class="list-row nowrap" data-testid="export-svg-light" onclick={() => saveSvg('light')}>{t('sequence.export.light')}</button>
          <button class="list-row nowrap" data-testid="export-mermaid" onclick={saveMermaid}>{t('sequence.export.mermaid')}</button>
          <button class="list-row nowrap" data-testid="copy-mermaid" onclick={copyMermaid}>{t('sequence.export.copy')}</button>
        </div>
      </details>
      </div>
    </div>
    {#if numbers.size > 0}
      <ol class="sixteen flex wrapping gap-6" aria-label={t('sequence.sixteen')} data-testid="sequence-sixteen">
        {#each NUMBERS as number (number)}
          {const words = $derived(t(`sequence.step.${number}` as 'sequence.step.1'))}
          <li>
            <button class={['centered text-center muted weight-650 circle', { done: done[number - 1] }]}
              disabled={!done[number - 1]}
              title="{number}. {words}{done[number - 1] ? '' : ` (${t('sequence.notYet')})`}"
              aria-label="{number}. {words}{done[number - 1] ? '' : ` (${t('sequence.notYet')})`}"
              onclick={() => goTo(number)}
            >{number}</button>
          </li>
        {/each}
      </ol>
    {/if}
    {#if !isByRole && sequence && !sequence.whole && sequence.steps.length > 0}<p class="muted note">{t('sequence.cut')}</p>{/if}
    {#if failed}<p class="muted note" role="alert">{failed}</p>{/if}
    <div class="diagram grow min-h-0 line-top">
      {#if isByRole && outline.bands.length > 0}
        <Outline {outline} onchoose={chooseEvent} />
      {:else if isByRole}
        {#if outline.isLoaded}<p class="empty muted text-center leading-wide">{t(record?.steps ? 'sequence.noOutline' : 'sequence.silent')}</p>{/if}
      {:else if sequence && record?.steps === 0}
        <p class="empty muted text-center leading-wide">{t('sequence.silent')}</p>
      {:else if sequence && diagram}
        <Diagram {sequence} {diagram} {chosen} bind:follow bind:room onchoose={choose} ontoggle={toggle} />
      {/if}
    </div>
  {/if}
</section>

<style>
  .empty {
    margin: auto;
    padding: var(--space-32);
    max-width: 34rem;
  }

  .toolbar:not(.ends) {
    gap: var(--space-8) var(--space-16);
    padding: var(--space-12) var(--space-16) var(--space-8);
  }

  /* The presenter's own tools are at the top. */
  .below {
    order: 1;
  }

  .below .popup {
    inset-block: auto 100%;
  }

  .toolbar[hidden] {
    display: none;
  }

  :global([data-upright]) .flow {
    flex-basis: 100%;
  }

  select {
    max-width: 24rem;
  }

  .flow select {
    width: 22rem;
  }

  summary {
    list-style: none;
  }

  summary::-webkit-details-marker {
    display: none;
  }

  .popup {
    right: 0;
    top: calc(100% + 0.35rem);
    min-width: 100%;
  }

  .sixteen {
    padding: 0 var(--space-16) var(--space-8);
  }

  .sixteen button {
    width: 2rem;
    height: 2rem;
    border: var(--stroke) dashed var(--line-strong);
    opacity: 1;
  }

  .sixteen .done {
    border: 0;
    background: var(--brass);
    color: var(--on-brass);
  }

  .note {
    padding: 0 var(--space-16) var(--space-8);
  }
</style>
