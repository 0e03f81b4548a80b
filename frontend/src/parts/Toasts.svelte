<!-- Short notes about what the user has just done. -->
<script lang="ts">
  import Icon from './Icon.svelte';
  import IconButton from './IconButton.svelte';
  import { settings } from '../settings/settings.svelte';
  import { t } from '../text/index.svelte';
  import { toasts } from '../state/toasts.svelte';

  const ICONS = { good: 'tick', bad: 'cross', watch: 'eye' } as const;
</script>

<div class={['toasts flex grow min-w-0 gap-4-8', { column: settings.upright }]} role="log" aria-live="polite">
  {#each toasts.items as toast (toast.id)}
    <p class="{toast.tone} aligned min-w-0 gap-8 leading-tight break-anywhere rounded on-card-high" data-testid="toast">
      <Icon name={ICONS[toast.tone]} size={1.1} tone={toast.tone === 'bad' ? 'red-ink' : 'ok'} />
      <span class="grow">{toast.text}</span>
      <IconButton icon="cross" size={0.9} label={t('toast.close')} onclick={() => toasts.dismiss(toast.id)} />
    </p>
  {/each}
</div>

<style>
  .toasts {
    justify-content: flex-end;
  }

  p {
    padding-left: var(--space-12);
    border: var(--stroke) solid var(--line-strong);
    animation: appear 180ms ease-out;
  }

  .bad {
    border-color: var(--red);
  }

  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
