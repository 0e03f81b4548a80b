<script lang="ts">
  import { termShade } from '../../pictures/stage/strip';
  import { t } from '../../text/index.svelte';

  const MESSAGES = [
    ['ask', 'M-7 -9H4L7 -6V9H-7Z M-2.500 -2A2.500 2.500 0 1 1 1 1.200Q0 1.800 0 3M0 5.800V5.900'],
    ['granted', 'M-7 -9H4L7 -6V9H-7Z M-4 1L-1 4L4 -3'],
    ['refused', 'M-7 -9H4L7 -6V9H-7Z M-3 -2L3 4M3 -2L-3 4'],
    ['pre', 'M-7 -9H4L7 -6V9H-7Z'],
    ['append', 'M-10 -7H10V7H-10Z'],
    ['ack', 'M-6 -6L8 0L-6 6Z'],
    ['beat', 'M-3 0A3 3 0 1 1 3 0A3 3 0 1 1 -3 0Z'],
  ] as const;
  const CELLS = ['committed', 'written', 'missing', 'conflict', 'match'] as const;
</script>

<div class="legends muted grid gap-2 pad-0-16">
  <ul class="flex wrapping gap-0-16" aria-label={t('raft.log')}>
    {#each CELLS as name (name)}
      <li class="inline-aligned gap-6"><b class="cell log-cell {name === 'committed' ? 'edge' : name}" style:--shade={termShade(2)}></b>{t(`raft.legend.${name}`)}</li>
    {/each}
  </ul>
  <ul class="flex wrapping gap-0-16" aria-label={t('raft.messages')}>
    {#each MESSAGES as [name, d] (name)}
      <li class="inline-aligned gap-6"><svg class={name} viewBox="-13 -13 26 26" style:color="var(--{name === 'granted' ? 'ok' : name === 'refused' ? 'red' : 'violet'})" aria-hidden="true"><path {d} /></svg>{t(`raft.message.${name}`)}</li>
    {/each}
  </ul>
</div>

<style>
  .legends {
    min-height: 3.6rem;
  }

  li {
    line-height: 1.6rem;
  }

  svg {
    width: 1.5rem;
    height: 1.5rem;
    fill: none;
    stroke: currentcolor;
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .pre {
    stroke-dasharray: 3 3;
  }

  .ack,
  .beat {
    fill: currentcolor;
    stroke: none;
  }

  .cell {
    width: 1.5rem;
    height: 1.1rem;
  }
</style>
