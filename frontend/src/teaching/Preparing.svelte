<!-- Says when the lesson waits for a step or for the live cluster, and how much of it is prepared. It moves nothing else. -->
<script lang="ts">
  import { access } from '../state/access.svelte';
  import { api } from '../state/api';
  import { t } from '../text/index.svelte';
  import type { Preparation } from '../wire';
  import { lessonSource } from './lessonSource.svelte';
  import { teaching } from '../actions/teaching.svelte';

  const NOTICED_MS = 250;
  const ASK_MS = 2000;
  const id = $derived(teaching.playing?.lesson.id);
  const isFetching = $derived(lessonSource.isFetching);
  const isGoingLive = $derived(lessonSource.going !== null);
  let isLate = $state(false);
  let prepared = $state.raw<Preparation>();

  $effect(() => {
    const timer = isFetching ? setTimeout(() => (isLate = true), NOTICED_MS) : undefined;
    return () => (clearTimeout(timer), (isLate = false));
  });
  $effect(() => {
    teaching.isWaiting = isLate || isGoingLive;
    return () => void (teaching.isWaiting = false);
  });
  $effect(() => {
    if (!access.may('present') || !id || teaching.collecting) return;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const ask = async () => {
      prepared = await api.prepare(id, teaching.playing?.step ?? 0).catch(() => undefined); // each step tells its own problem
      if (timer !== undefined && prepared && prepared.done < prepared.all) timer = setTimeout(ask, ASK_MS);
    };
    timer = setTimeout(ask);
    return () => void (clearTimeout(timer), (timer = undefined));
  });
</script>

{#if isLate || isGoingLive}
  <p
    class="now absolute aligned gap-12 pad-6-16 on-card border rounded weight-600"
    role="status"
    data-testid="lesson-preparing"
  >
    {t(isLate ? 'teach.preparing' : 'teach.goingLive')}<progress aria-hidden="true"></progress>
  </p>
{/if}
{#if prepared && prepared.done < prepared.all && prepared.all > 1}
  <progress
    class="all absolute"
    value={prepared.done / prepared.all}
    title={t('teach.prepared', { ...prepared })}
    aria-label={t('teach.prepared', { ...prepared })}
    data-testid="lesson-prepared"
  ></progress>
{/if}

<style>
  .now {
    position: fixed;
    z-index: 20;
    top: var(--space-32);
    left: 50%;
    translate: -50% 0;
    white-space: nowrap;
  }

  :global(body:has([data-testid='site-loading'])) .now {
    display: none;
  }

  progress {
    width: 5rem;
    accent-color: var(--brass);
  }

  .all {
    inset: auto var(--space-32) var(--space-8) auto;
    height: 0.6rem;
  }
</style>
