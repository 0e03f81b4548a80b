<!-- The details of the step on the screen: its background, the things that it is about, and the messages that led to it. -->
<script lang="ts">
  import Glyph from '../parts/Glyph.svelte';
  import { subjectName } from '../parts/names';
  import { choiceOf } from '../pictures/figure/addresses';
  import { hopSentence } from '../pictures/narration/messageSentence';
  import { route } from '../state/route.svelte';
  import { store } from '../state/store.svelte';
  import { localize, t } from '../text/index.svelte';

  const MOST_MESSAGES = 60;
  const isBalancer = (component: string) => component.endsWith('/load-balancer');
  const { story } = $derived(store);
  const messages = $derived.by(() => {
    if (!story) return [];
    const { whole, index, step } = story;
    const fromNs = index > 0 ? whole.steps[index - 1]!.time_ns : step.from_ns - 1;
    const sent = store.messages.sentBetween(fromNs, step.time_ns);
    const own = sent.filter(({ flow, quiet, source }) => !quiet && whole.flows.includes(flow) && !isBalancer(source));
    // How etcd replicates each write would bury the rest, unless there is nothing else.
    const main = own.filter(({ protocol, source }) => protocol !== 'raft' && !source.endsWith('/etcd'));
    return main.some(({ protocol }) => protocol !== 'etcd') ? main : own;
  });
  const things = $derived(
    (story?.step.about ?? []).flatMap((address) => {
      const choice = choiceOf(address);
      if (!choice) return [];
      const pod = choice.kind === 'pod' ? store.table('pod').get(`pod/${choice.id}`) : undefined;
      const object = choice.kind === 'object' ? store.table('object').get(choice.id) : undefined;
      const isPlace = choice.kind === 'host' || choice.kind === 'component';
      const name = pod?.name ?? (object ? `${object.kind} ${object.name}` : isPlace ? subjectName(choice.id) : '');
      return name ? [{ address, choice, name }] : [];
    }),
  );
</script>

{#if story}
  <section class="grid gap-8" data-testid="step-details">
    <h3 data-testid="inspector-title">{story.index + 1} {localize(story.step.title)}</h3>
    <p class="weight-600 keep-words">{localize(story.step.sentence)}</p>
    {#if story.step.background}<p class="muted keep-words">{localize(story.step.background)}</p>{/if}
    <p class="flex wrapping gap-4-8">
      {#each things as { address, choice, name } (address)}
        <button class="link break-anywhere text-start" onclick={() => route.choose(choice)}>{name}</button>
      {/each}
    </p>
  </section>
  <section>
    <h4>{t('inspect.messages', { count: messages.length })}</h4>
    <ol class="grid gap-4">
      {#each messages.slice(-MOST_MESSAGES) as message (message.id)}
        <li>
          <button
            class="list-row flex gap-8 text-start"
            data-testid="step-message"
            onclick={() => route.choose({ kind: 'message', id: message.id })}
          >
            <span class="rigid"><Glyph protocol={message.protocol} size={0.9} /></span>
            <span class="break-anywhere">{hopSentence(message, store.messages.lost(message))}</span>
          </button>
        </li>
      {:else}
        <li class="muted">{t('story.noMessages')}</li>
      {/each}
    </ol>
    {#if messages.length > MOST_MESSAGES}<p class="muted">{t('story.lastMessages', { count: MOST_MESSAGES })}</p>{/if}
  </section>
{:else}
  <p class="muted">{t('story.nothing')}</p>
{/if}

<style>
  .list-row {
    white-space: normal;
  }
</style>
