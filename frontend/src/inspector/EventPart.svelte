<script lang="ts">
  import Glyph from '../parts/Glyph.svelte';
  import { fullName, podAt } from '../parts/names';
  import { api } from '../state/api';
  import { route } from '../state/route.svelte';
  import { eventTitle } from '../parts/eventTitle';
  import { store } from '../state/store.svelte';
  import { clockText, durationText } from '../text/format';
  import { localize, t } from '../text/index.svelte';
  import type { EventView, MessageView } from '../wire';
  import EventLink from './EventLink.svelte';
  import Code from './Code.svelte';
  import Facts from '../parts/Facts.svelte';
  import FlowMessages from './FlowMessages.svelte';
  import LayersPart from './LayersPart.svelte';
  import { Loader } from './loader.svelte';
  import { MOST_EFFECTS, NEAR } from './steps';
  import { toYaml } from './yaml';

  const { event, message }: { event: number; message?: MessageView | undefined } = $props();
  const loader = new Loader<EventView>();
  const view = $derived(loader.value);
  let raw = $state(false);
  // Shows the nearest causes of a long chain, and its origin: a fault or a user's request.
  const origin = $derived.by(() => {
    const far = view?.causes.slice(NEAR).reverse() ?? [];
    return far.find((cause) => cause.type === 'FlowStarted') ?? far[0];
  });
  const unseen = $derived((view ? view.causes.length + view.skipped : 0) - NEAR - (origin ? 1 : 0));
  // An event can get more effects while time runs, so it is fetched again periodically.
  $effect(() => {
    const growing = view && view.effects.length > 0 && store.second - view.t_ns / 1e9 > 30 ? 0 : store.second;
    void loader.ask(`${event} ${growing}`, () => api.event(event), view?.event === event);
  });

  const source = $derived(message?.source ?? view?.source ?? '');
  const target = $derived(message?.target ?? String(view?.fields['destination'] ?? view?.fields['target'] ?? ''));
  const body = $derived(view?.fields['body']);
  const rest = $derived(view ? Object.fromEntries(Object.entries(view.fields).filter(([key]) => key !== 'body')) : {});
  // Later events have not happened yet at the instant on the screen.
  const outcome = $derived.by(() => {
    const found = message ? store.timeline.messages.outcome(message.id) : undefined;
    return found && found.t_ns <= store.ns ? found : undefined;
  });
  const answered = $derived(view?.answer ? view.answer.t_ns <= store.ns : true);
  const later = $derived(view !== null && view.t_ns > store.ns);
  const flow = $derived(message?.flow ?? view?.flow ?? 0);
  const isComponent = (id: string) => store.table('component').has(id);
</script>

{#snippet who(id: string)}
  {#if isComponent(id)}<button class="link mono" onclick={() => route.choose({ kind: 'component', id })}>{fullName(id)}</button>
  {:else if podAt(id)}<button class="link mono" onclick={() => route.choose({ kind: 'pod', id: podAt(id)! })}>{fullName(id)}</button>
  {:else}<span class="mono">{id}</span>{/if}
{/snippet}

<section class="top">
  <h3 class="aligned gap-8" data-testid="inspector-title">
    {#if message}<Glyph protocol={message.protocol} size={1.2} />{/if}
    <span>{message?.label || (view ? eventTitle(view) : t('inspect.loading'))}</span>
  </h3>
  <p class="flex wrapping gap-4-8 above-6" data-testid="inspector-ends">
    {@render who(source)}
    {#if target}<span class="muted">→</span>{@render who(target)}{/if}
  </p>
  {#if later}<p class="text-brass" data-testid="inspector-later">{t('inspect.later')}</p>{/if}
  {#if message}<p class="mono muted kind break-anywhere above-4">{message.kind}</p>{/if}
</section>

{#if view}
  <Facts>
    <dt>{t('inspect.why')}</dt>
    <dd class="grid gap-6" data-testid="inspector-why">
      {#if view.causes.length === 0}{t('inspect.beginning')}
      {:else}
        {#each view.causes.slice(0, NEAR) as cause (cause.event)}<EventLink brief={cause} />{/each}
        {#if unseen > 0}<span class="muted">{t('inspect.unseen', { count: unseen })}</span>{/if}
        {#if origin}<EventLink brief={origin} />{/if}
      {/if}
    </dd>
    <dt>{t('inspect.what')}</dt>
    <dd class="grid gap-6">{eventTitle(view)}</dd>
    {#if message || view.answer || view.type === 'MessageSent'}
      <dt>{t('inspect.answer')}</dt>
      <dd class="grid gap-6" data-testid="inspector-answer">
        {#if outcome?.state === 'dropped'}<span class="text-red">{t('inspect.dropped', { reason: localize(outcome.reason) })}</span>
        {:else if view.answer}<EventLink brief={view.answer} />
        {:else}<span class="muted">{t('inspect.noAnswer')}</span>{/if}
      </dd>
    {/if}
    {#if view.latency_ns !== null && answered}
      <dt>{t('inspect.latency')}</dt>
      <dd class="mono grid gap-6">{durationText(view.latency_ns)}</dd>
    {/if}
    <dt>{t('inspect.therefore')}</dt>
    <dd class="grid gap-6" data-testid="inspector-effects">
      {#each view.effects.slice(0, MOST_EFFECTS) as effect (effect.event)}<EventLink brief={effect} />{:else}<span class="muted">{t('inspect.noEffect')}</span>{/each}
    </dd>
    <dt>{t('inspect.when')}</dt>
    <dd class="mono grid gap-6">
      <button class="link" onclick={() => store.scrubTo(view.t_ns)}>{clockText(view.t_ns)}</button>
    </dd>
  </Facts>
  {#if view.layers.length > 0}<LayersPart layers={view.layers} />{/if}
  {#if body !== undefined && body !== null && body !== ''}
    <details open data-testid="inspector-body">
      <summary>{t('inspect.body')}</summary>
      <button class="button small toggle" onclick={() => (raw = !raw)}>{raw ? 'JSON' : 'YAML'}</button>
      <Code text={raw ? JSON.stringify(body, null, 2) : toYaml(body)} />
    </details>
  {/if}
  <details>
    <summary>{t('inspect.fields')}</summary>
    <Code text={`${view.type} ${t('inspect.event', { id: view.event })}\n${toYaml(rest)}`} />
  </details>
{:else if loader.failed}
  <p class="muted">{loader.failed}</p>
{/if}
{#if flow > 0}<FlowMessages {flow} current={event} nested />{/if}

<style>
  .toggle {
    margin: var(--space-6) 0;
    font-family: var(--mono);
  }
</style>
