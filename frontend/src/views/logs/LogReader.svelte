<!-- The logs of one Pod or workload: the options, the equivalent command, the lines, and why any are missing. -->
<script lang="ts">
  import { api } from '../../state/api';
  import type { LogSubject } from '../../state/logs.svelte';
  import { Polled } from '../../state/polled.svelte';
  import { store } from '../../state/store.svelte';
  import { clockText } from '../../text/format';
  import { localize, t } from '../../text/index.svelte';
  import '../../text/later';
  import { byReason, type Reading, readingAfter } from './lines';
  import LogLines from './LogLines.svelte';

  const { subject }: { subject: LogSubject } = $props();
  let container = $state('');
  let previous = $state(false);
  let search = $state('');
  let follows = $state(true);

  const polled: Polled<Reading> = new Polled<Reading>(
    async () => {
      const at_ns = store.live && !store.prepared ? null : Math.ceil(store.ns);
      const query = { ...subject, container, previous, search, at_ns };
      return readingAfter(polled.value, JSON.stringify([query, store.run?.id]), await api.podLogs(query));
    },
    () => (follows || !store.live) && [store.ns, store.endNs, store.marks],
    () => [container, previous, search, store.live],
  );
  const logs = $derived(polled.value?.logs);
  const isMerged = $derived(subject.resource !== 'pods');
</script>

<div class="options aligned wrapping" role="search">
  <input
    class="grow"
    type="search"
    maxlength="200"
    aria-label={t('logs.text')}
    placeholder={t('logs.text')}
    data-testid="log-search"
    bind:value={search}
  />
  {#if logs && (container || logs.containers.length > 1)}
    <select
      aria-label={t('podLogs.container')}
      data-testid="log-container"
      bind:value={() => container || logs.container, (name) => (container = name)}
    >
      {#each logs.containers as name (name)}<option>{name}</option>{/each}
    </select>
  {/if}
  <label class="check">
    <input type="checkbox" data-testid="log-previous" bind:checked={previous} />{t('podLogs.previous')}
  </label>
  <label class="check">
    <input type="checkbox" data-testid="log-follow" bind:checked={follows} />{t('podLogs.follow')}
  </label>
</div>
{#if logs}<p class="command mono tight muted break-anywhere" data-testid="log-command">
    {#each logs.command.split(/(?<= )/) as word, at (at)}<span>{word}</span>{/each}
  </p>{/if}
<LogLines lines={logs?.lines ?? []} pods={isMerged ? (logs?.pods ?? []) : []} {search} bind:follows>
  {#snippet before()}
    {#if logs?.more_lines}<p class="muted">{t('podLogs.moreLines', { count: logs.more_lines })}</p>{/if}
  {/snippet}
  <div class="column gap-4 above-4" role="status">
    {#if polled.failed}<p class="notice red">{polled.failed}</p>
    {:else if !logs}<p class="muted">{t('inspect.loading')}</p>
    {:else}
      {#each byReason(logs.failures) as { first, others } (first.pod)}
        <p class="notice red" data-testid="log-failure">
          {#if isMerged && first.pod}<span class="mono tight">
              {first.pod}{others > 0 ? ` (+${others})` : ''}:
            </span>{/if}
          {localize(first.reason)}
          {#if polled.value?.isStale}{t('podLogs.stale')}{/if}
          <span class="block mono tight text-ink">{first.message}</span>
        </p>
      {:else}
        {#if logs.lines.length === 0}<p class="muted">{t(search ? 'objects.none' : 'logs.none')}</p>{/if}
      {/each}
      {#if logs.more_pods > 0}<p class="muted">{t('podLogs.morePods', { count: logs.more_pods })}</p>{/if}
    {/if}
  </div>
  {#if logs?.is_past}<p class="text-brass" data-testid="log-past">
      {t('podLogs.past', { time: clockText(store.ns) })}
    </p>{/if}
</LogLines>

<style>
  .options {
    gap: 0 var(--space-12);
    padding: 0 var(--space-12);
  }

  input[type='search'] {
    flex-basis: 5rem;
  }

  .command {
    padding: var(--space-4) var(--space-12);
    user-select: all;
  }

  /* A line does not break inside a flag. */
  .command span {
    display: inline-block;
    white-space: pre-wrap;
  }

  .command::before {
    content: '$ ';
  }
</style>
