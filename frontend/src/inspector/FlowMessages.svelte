<script lang="ts">
  import { eventTitle } from '../parts/eventTitle';
  import Glyph from '../parts/Glyph.svelte';
  import { flowTitle } from '../parts/flows';
  import { endsText } from '../parts/names';
  import { api } from '../state/api';
  import { route } from '../state/route.svelte';
  import { shortLabel } from '../pictures/stage/words';
  import { store } from '../state/store.svelte';
  import { clockText } from '../text/format';
  import { t } from '../text/index.svelte';
  import type { EventBrief, FlowReply } from '../wire';
  import { Loader } from './loader.svelte';
  import { isShown, windowAround } from './steps';

  const { flow, current = null, nested = false, size = nested ? 11 : 15 }: { flow: number; current?: number | null; nested?: boolean; size?: number } = $props();
  const loader = new Loader<FlowReply>();
  const record = $derived(store.table('flow').get(`flow/${flow}`));
  const REST_MS = 250;
  let asked = $state({ flow: 0, steps: -1, nextAt: 0 });

  // The list grows with the flow. A long one keeps the run busy, so a slow answer is followed by a longer rest.
  $effect(() => {
    const steps = record?.steps ?? 0;
    if (asked.flow === flow && (asked.steps === steps || asked.nextAt === Infinity)) return;
    const timer = setTimeout(() => void load(flow, steps), asked.flow === flow ? asked.nextAt - performance.now() : 0);
    return () => clearTimeout(timer);
  });

  async function load(wanted: number, steps: number): Promise<void> {
    const begun = performance.now();
    asked = { flow: wanted, steps, nextAt: Infinity };
    await loader.ask(`${wanted} ${steps}`, () => api.flow(wanted), loader.value?.flow.flow === wanted);
    if (asked.flow === wanted) asked.nextAt = begun + Math.max(REST_MS, 5 * (performance.now() - begun));
  }

  const steps = $derived(loader.value?.flow.flow === flow ? loader.value.steps.filter(isShown) : []);
  const tenth = $derived(Math.floor(store.ns / 1e5));
  const present = $derived.by(() => {
    if (current !== null) {
      const chosen = steps.findIndex((step) => step.event === current);
      if (chosen >= 0) return chosen;
    }
    const now = (tenth + 1) * 1e5;
    let last = -1;
    for (let i = 0; i < steps.length && steps[i]!.t_ns <= now; i += 1) last = i;
    return last;
  });
  const shown = $derived(windowAround(steps.length, present, size));
  const title = $derived(record ? flowTitle(record) : loader.value ? flowTitle(loader.value.flow) : '');
  const isStep = (step: EventBrief, index: number) => (index === present ? 'step' : index > present ? 'later' : 'past');

  function open(step: EventBrief): void {
    route.choose({ kind: 'event', id: step.event });
  }
</script>

<section data-testid={nested ? 'flow' : 'flow-messages'} data-flow={flow}>
  {#if nested}<h4>{t('inspect.flowOf', { title })}</h4>
  {:else}<p class="muted more">{t('inspect.steps', { count: steps.length })}</p>{/if}
  {#if shown.from > 0}<p class="muted more">{t('inspect.unseen', { count: shown.from })}</p>{/if}
  <ol class="grid relative">
    {#each steps.slice(shown.from, shown.to) as step, i (step.event)}
      {const kind = $derived(isStep(step, shown.from + i))}
      <li class={kind} aria-current={kind === 'step' ? 'step' : undefined}>
        <button class="grid items-start w-full text-start gap-8 rounded" onclick={() => open(step)} title="{clockText(step.t_ns)}  {eventTitle(step)}">
          <span class="dot centered circle"><Glyph protocol={step.protocol} size={1} hollow={kind === 'later'} /></span>
          <span class="text grid">
            <span class="ends clip tight">{endsText(step.source, step.target)}</span>
            <span class="what clip muted">{step.type === 'SchedulingDecision' ? t('inspect.decision') : step.type === 'FlowStarted' ? title : shortLabel(eventTitle(step))}</span>
          </span>
        </button>
      </li>
    {:else}
      <li class="muted">{loader.failed || t('inspect.loading')}</li>
    {/each}
  </ol>
</section>

<style>
  .more {
    margin-bottom: var(--space-4);
  }

  li button {
    grid-template-columns: 1.9rem minmax(0, 1fr);
    padding: var(--space-4) var(--space-4) var(--space-4) 0;
  }

  li button:hover {
    background: var(--card);
  }

  .dot {
    width: 1.7rem;
    height: 1.7rem;
  }

  .step .dot {
    box-shadow: 0 0 0 var(--stroke-strong) var(--brass);
  }

  .step .ends {
    font-weight: 650;
  }

  .step .what {
    color: var(--ink);
  }

  .later .ends,
  .later .what {
    color: var(--muted);
    font-style: italic;
  }
</style>
