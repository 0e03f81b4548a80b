<!-- The progress of a Deployment's rollout, and its revisions. Shows nothing for other kinds. -->
<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import { route } from '../state/route.svelte';
  import { t } from '../text/index.svelte';
  import '../text/later';
  import RelativeLink from './RelativeLink.svelte';
  import { type ObjectName, shownObject } from './shownObject.svelte';

  const LOOKS = {
    complete: { icon: 'tick', hue: 'ok' },
    progressing: { icon: 'arc', hue: 'amber' },
    short: { icon: 'arc', hue: 'amber' },
    paused: { icon: 'pause', hue: 'muted' },
    stuck: { icon: 'cross', hue: 'red-ink' },
  } as const;

  const { resource, namespace, name }: ObjectName = $props();
  const shown = shownObject(() => ({ resource, namespace, name }));
  const rollout = $derived(shown.value?.rollout);
</script>

{#if rollout}
  {const { state, wanted, revisions, awaited } = $derived(rollout)}
  {const ready = $derived(revisions.find((each) => each.is_current)?.ready ?? 0)}
  <section class="column gap-6" style:--hue="var(--{LOOKS[state].hue})" data-testid="rollout" data-state={state}>
    <p class="aligned wrapping gap-0-8">
      <b class="hue aligned gap-6"><Icon name={LOOKS[state].icon} size={1} />{t(`rollout.${state}`)}</b>
      <span class="muted">{t('rollout.progress', { ready, wanted })}</span>
    </p>
    {#if state !== 'complete'}
      <div class="track rounded-small overflow-hidden">
        <div class="h-full" style:width="{(100 * ready) / Math.max(1, wanted)}%"></div>
      </div>
      <p class="muted break-anywhere">{rollout.message}</p>
      {#if awaited}<RelativeLink relative={awaited} />{/if}
    {/if}
    <ul>
      {#each revisions as revision (revision.id)}
        <li class="line-top">
          <button
            class={['list-row wrapping break-anywhere', { muted: !revision.is_current && revision.wanted === 0 }]}
            data-testid="revision-{revision.number}"
            onclick={() => route.choose({ kind: 'object', id: revision.id })}
          >
            <b>{t('rollout.revision', { number: revision.number })}</b>
            {#if revision.is_current}<span class="tag">{t('rollout.current')}</span>{/if}
            <span>{t('rollout.ready', { ready: revision.ready, wanted: revision.wanted })}</span>
            <span class="mono tight muted">{revision.images.join(', ')}</span>
            {#if revision.cause}<span class="muted w-full">{revision.cause}</span>{/if}
          </button>
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  .track {
    height: 0.45rem;
    background: var(--line);
  }

  .track div {
    background: var(--hue);
  }

  button {
    row-gap: 0;
  }
</style>
