<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { shortPod } from '../../parts/decision/why';
  import { t } from '../../text/index.svelte';
  import { explaining } from './explaining.svelte';

  const { shown, decided, onchoose }: { shown: string; decided: boolean; onchoose: (pod: string) => void } = $props();
  const MOST = 200;
  const moved = $derived(new Set(explaining.changed ? explaining.answers.filter((one) => explaining.before?.reply.decisions.find((other) => other.pod === one.pod)?.selected !== one.selected).map((one) => one.pod) : []));
  const at = $derived(explaining.answers.findIndex((one) => one.pod === shown));
</script>

<!-- Scrollable by keyboard, because its buttons are focusable. -->
<ol class="scroll flex rigid gap-6" aria-label={t('explain.queue')} data-testid="explain-queue">
  {#each explaining.answers.slice(0, MOST) as one, i (one.pod)}
    {const known = $derived(i < at || decided || i > at)}
    <li class="rigid nowrap">
      <button class={['tag', { on: one.pod === shown }]} aria-current={one.pod === shown ? 'step' : undefined} onclick={() => onchoose(one.pod)} data-testid="explain-pod">
        <span class="number muted">{i + 1}</span>
        <span class="mono name min-w-0 weight-600 tight overflow-hidden">{shortPod(one.pod)}</span>
        {#if known}
          <Icon name={one.selected ? 'tick' : one.preemption ? 'hang' : 'cross'} size={0.95} tone={one.selected ? 'ok' : 'red-ink'} />
          <span class="where rigid">{one.selected ?? (one.preemption ? t('explain.nominated', { node: one.preemption.node }) : t('sched.nowhere'))}</span>
        {:else}<span class="muted">…</span>{/if}
        {#if moved.has(one.pod)}<span class="tag brass" title={t('explain.moved')}>≠<span class="sr">{t('explain.moved')}</span></span>{/if}
      </button>
    </li>
  {/each}
  {#if explaining.answers.length > MOST}<li class="muted more rigid nowrap">{t('sched.more', { count: explaining.answers.length - MOST })}</li>{/if}
</ol>

<style>
  ol {
    padding: var(--space-4) var(--space-4) var(--space-6);
    margin: -0.2rem;
  }

  li + li::before {
    content: '';
    display: inline-block;
    width: 0.6rem;
    height: var(--stroke);
    margin-right: var(--space-6);
    vertical-align: middle;
    background: var(--line-strong);
  }

  button {
    max-width: 26rem;
    padding: var(--space-4) var(--space-12);
    background: var(--card);
    vertical-align: middle;
  }

  button:hover {
    border-color: var(--line-strong);
  }

  .on {
    border-color: var(--brass);
    border-width: var(--stroke-strong);
  }

  .name {
    text-overflow: ellipsis;
  }

  .more {
    align-self: center;
  }

  :global([data-phone]) ol {
    flex-wrap: wrap;
    max-height: 10rem;
  }
</style>
