<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { Loader } from '../../inspector/loader.svelte';
  import { fullName } from '../../parts/names';
  import { api } from '../../state/api';
  import { route } from '../../state/route.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { clockText } from '../../text/format';
  import { t } from '../../text/index.svelte';
  import '../../text/later';
  import type { ObjectHistory, VersionView } from '../../wire';
  import Diff from './Diff.svelte';

  const { id, revision }: { id: string; revision: number } = $props();
  const place = $derived(id.split('/'));
  const loader = new Loader<ObjectHistory>();
  const texts = new Loader<{ before: string; after: string }>();
  let older = $state.raw<VersionView[]>([]);
  let olderMore = $state<boolean | null>(null);
  let chosen = $state<number | null>(null);
  let split = $state(settings.width / settings.rem > 110);

  $effect(() => {
    void loader.ask(`${id} ${revision}`, () => api.history(place[1]!, place[2]!, place[3]!, null), loader.value !== null);
  });
  $effect(() => {
    void id;
    older = [];
    olderMore = null;
    chosen = null;
  });
  const versions = $derived.by(() => {
    const newest = loader.value?.versions ?? [];
    const last = newest.at(-1)?.revision ?? 0;
    return [...newest, ...older.filter((version) => version.revision < last)];
  });
  const more = $derived(olderMore ?? loader.value?.more ?? false);
  const shown = $derived(versions.find((version) => version.revision === chosen) ?? versions[0]);
  const before = $derived(shown ? versions[versions.indexOf(shown) + 1] : undefined);
  const present = $derived(versions.find((version) => version.t_ns <= store.second * 1e9 + 1e9));

  $effect(() => {
    if (!shown) return;
    const { revision: mine, verb } = shown;
    const last = verb === 'created' ? null : (before?.revision ?? null);
    void texts.ask(`${id} ${mine} ${last}`, async () => {
      const text = async (number: number | null) => (number === null ? '' : (await api.object(place[1]!, place[2]!, place[3]!, { revision: number })).text);
      const [a, b] = await Promise.all([text(last), verb === 'deleted' ? Promise.resolve('') : text(mine)]);
      return { before: a, after: b };
    }, true);
  });

  async function loadOlder(): Promise<void> {
    const last = versions.at(-1);
    if (!last) return;
    const page = await api.history(place[1]!, place[2]!, place[3]!, last.revision);
    older = [...older, ...page.versions];
    olderMore = page.more;
  }
</script>

<div class="history grid h-full" data-testid="object-history">
  <ol class="scroll line-right pad-8">
    {#each versions as version (version.revision)}
      <li class={{ on: version === shown, present: version === present }}>
        <button class="list-row version grid tight gap-2" data-testid="version-{version.revision}" aria-pressed={version === shown} onclick={() => (chosen = version.revision)}>
          <span class="top flex items-baseline gap-8"><b class="mono">{version.revision}</b><span class="verb {version.verb}">{t(`objects.verb.${version.verb}`)}</span><span class="mono muted">{clockText(version.t_ns)}</span></span>
          {#if version.writer}<span class="clip mono who">{version.writer.user} · {version.writer.agent}</span>{/if}
          {#if version.changed.length > 0}<span class="mono muted break-anywhere">{version.changed.join(', ')}{version.more > 0 ? ` +${version.more}` : ''}</span>{/if}
        </button>
      </li>
    {:else}<li class="muted">{loader.failed || t('inspect.loading')}</li>{/each}
    {#if more}<li><button class="button" onclick={loadOlder}>{t('objects.older')}</button></li>{/if}
    {#if loader.value && !more && loader.value.whole_from_ns > 0}<li class="muted note pad-8">{t('objects.wholeFrom', { time: clockText(loader.value.whole_from_ns) })}</li>{/if}
  </ol>
  <div class="change grid min-w-0 min-h-0 head-and-rest">
    {#if shown}
      <p class="toolbar">
        <span>{t(shown.verb === 'updated' && before ? 'objects.between' : `objects.verb.${shown.verb}`, { before: before?.revision ?? 0, after: shown.revision })}</span>
        <button class="link" onclick={() => store.scrubTo(shown.t_ns)}>{clockText(shown.t_ns)}</button>
        {#if shown.writer}
          <button class="link" onclick={() => route.choose({ kind: 'event', id: shown.writer!.event })}>{t('objects.itsRequest', { who: fullName(shown.writer.component) })}</button>
        {/if}
        {#if shown.flow > 0}<button class="link" onclick={() => route.choose({ kind: 'flow', id: shown.flow })}>{t('events.flowIs', { flow: shown.flow })}</button>{/if}
        <span class="spacer"></span>
        <button class="button" aria-pressed={split} onclick={() => (split = !split)}><Icon name="compare" size={1} />{t('objects.split')}</button>
      </p>
      <div class="diff min-h-0 line-top">
        {#if texts.value}{#key texts.value}<Diff before={texts.value.before} after={texts.value.after} {split} label={t('objects.diff')} />{/key}
        {:else}<p class="muted note pad-8">{texts.failed || t('inspect.loading')}</p>{/if}
      </div>
    {/if}
  </div>
</div>

<style>
  .history {
    grid-template-columns: minmax(14rem, 21rem) minmax(0, 1fr);
  }

  .version {
    border-left: 0.25rem solid transparent;
  }

  .on .version {
    border-color: var(--line-strong);
    background: var(--card-high);
  }

  .present .version {
    border-left-color: var(--brass);
  }

  .top > :last-child {
    margin-left: auto;
  }

  .created {
    color: var(--ok);
  }

  .updated {
    color: var(--blue);
  }

  .deleted {
    color: var(--red-ink);
  }

  .toolbar {
    gap: var(--space-6) var(--space-16);
    padding: var(--space-8) var(--space-16);
  }

  :global([data-upright]) .history {
    grid-template: minmax(0, 2fr) minmax(0, 5fr) / minmax(0, 1fr);
  }
</style>
