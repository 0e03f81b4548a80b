<script lang="ts">
  import Icon from '../Icon.svelte';
  import type { IconName } from '../icons';
  import { t } from '../../text/index.svelte';
  import type { Player } from './player.svelte';

  const { player, pluginsAt }: { player: Player; pluginsAt: (step: string) => string[] | null } = $props();

  const buttons = $derived<{ id: string; icon: IconName; text: string; key: string; act: () => void }[]>([
    { id: 'replay', icon: 'restart', text: t('sched.replay'), key: 'r', act: () => player.replay() },
    { id: 'back', icon: 'chevron', text: t('sched.back'), key: ',', act: () => player.step(-1) },
    { id: 'play', icon: player.playing ? 'pause' : 'play', text: t(player.playing ? 'sched.pause' : 'sched.play'), key: '/', act: () => player.toggle() },
    { id: 'next', icon: 'chevron', text: t('sched.next'), key: '.', act: () => player.step(1) },
    { id: 'skip', icon: 'skip', text: t('sched.skip'), key: 'End', act: () => player.skip() },
  ]);

  function title(step: string): string {
    const plugins = pluginsAt(step);
    if (plugins === null) return t(`sched.step.${step}` as 'sched.step.Sum');
    return plugins.length > 0 ? t('sched.plugins', { point: step, plugins: plugins.join(', ') }) : t('sched.noPlugin', { point: step });
  }
</script>

<div class="rail aligned gap-16">
  <ol class="flex grow min-w-0" aria-label={t('sched.cycle')} data-testid="cycle">
    {#each player.steps as step, i (step.name)}
      {const plugins = $derived(pluginsAt(step.name))}
      <li class={['min-w-0 relative', { past: i < player.index || player.seen?.over, now: i === player.index && !player.seen?.over, bare: plugins?.length === 0, bad: step.name === 'Refused' || step.name === 'Failed' }]}>
        <button class="grid w-full relative muted tight gap-2 leading-tight justify-center rounded" onclick={() => player.goTo(i)} title={title(step.name)} aria-current={i === player.index ? 'step' : undefined} data-testid="step-{step.name}">
          <span class="dot relative on-ground circle" aria-hidden="true"></span>
          <span class="word">{t(`sched.step.${step.name}`)}</span>
        </button>
      </li>
    {/each}
  </ol>
  <div class="flex gap-4">
    {#each buttons as button (button.id)}
      <button class="button small {button.id}" onclick={button.act} title={t('sched.key', { what: button.text, key: button.key })} aria-label={button.text} data-testid="replay-{button.id}">
        <Icon name={button.icon} size={1.1} fill={button.id === 'play' || button.id === 'skip' || button.id === 'replay'} />
      </button>
    {/each}
  </div>
</div>

<style>
  li {
    flex: 1 1 0;
  }

  /* The line between two steps, filled up to the current one. */
  li + li::before {
    content: '';
    position: absolute;
    top: 0.65rem;
    right: 50%;
    width: 100%;
    height: var(--stroke-strong);
    background: var(--line);
  }

  li.past + li::before,
  li.now::before,
  li.past::before {
    background: var(--brass);
  }

  li button {
    padding: var(--space-4) var(--space-2);
  }

  .dot {
    width: 0.95rem;
    height: 0.95rem;
    border: var(--stroke-strong) solid var(--line-strong);
    transition: background 200ms;
  }

  .bare .dot {
    border-style: dashed;
    border-width: var(--stroke);
  }

  .past .dot {
    border-color: var(--brass);
    background: var(--brass);
  }

  .past.bare .dot {
    background: var(--ground);
  }

  .now .dot {
    border-color: var(--brass);
    box-shadow: var(--shadow-ring) color-mix(in srgb, var(--brass) 30%, transparent);
  }

  .now button,
  .past button {
    color: var(--ink);
  }

  .now button {
    font-weight: 650;
  }

  .bare button {
    color: var(--muted);
  }

  .bad.past .dot,
  .bad.now .dot {
    border-color: var(--red);
    background: var(--red);
  }

  /* If the labels would overlap, only the current one is shown. */
  @container (max-width: 76rem) {
    li:not(.now) .word {
      display: none;
    }

    .now .word {
      white-space: nowrap;
    }
  }

  .back :global(svg) {
    rotate: 90deg;
  }

  .next :global(svg) {
    rotate: -90deg;
  }

  :global([data-phone]) .rail {
    flex-wrap: wrap;
    gap: var(--space-4);
  }

  :global([data-phone]) ol {
    flex-basis: 100%;
  }
</style>
