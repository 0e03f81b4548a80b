<script lang="ts">
  import Dialog from '../parts/Dialog.svelte';
  import { t } from '../text/index.svelte';
  import { presentation } from '../settings/presentation.svelte';
  import { ENTRIES, keyOf } from './entries';
  import { SHORTCUTS } from './keyboard';
  import { openManual } from '../actions/manual';

  const NAMES: Record<string, string> = { ' ': 'Space', ArrowRight: '→', ArrowLeft: '←', PageDown: 'PgDn', PageUp: 'PgUp', Escape: 'Esc' };
  const keysOf = (keys: readonly string[]) => keys.map((key) => NAMES[key] ?? (key.length > 1 ? key : key.toUpperCase()));
</script>

<Dialog bind:open={presentation.help} title={t('key.title')} width={62} testid="keys-dialog">
  <ul class="grid line-bottom" aria-label={t('view.navigation')}>
    {#each ENTRIES as entry (entry.id)}
      <li data-testid="key-{entry.id}" data-need={entry.need}>{#each keyOf(entry).split(' ') as key (key)}<kbd>{key}</kbd>{/each} {t(entry.word)}</li>
    {/each}
  </ul>
  <dl>
    <div class="grid items-baseline gap-12 pad-4-0"><dt class="flex gap-6"><kbd>{'Ctrl K'}</kbd></dt><dd>{t('key.find')}</dd></div>
    <div class="grid items-baseline gap-12 pad-4-0"><dt class="flex gap-6"><kbd>{'PgDn'}</kbd></dt><dd>{t('scene.key.next')}</dd></div>
    <div class="grid items-baseline gap-12 pad-4-0"><dt class="flex gap-6"><kbd>{'PgUp'}</kbd></dt><dd>{t('scene.key.previous')}</dd></div>
    {#each SHORTCUTS as shortcut (shortcut.word)}
      <div class="grid items-baseline gap-12 pad-4-0" data-need={shortcut.need}>
        <dt class="flex gap-6">{#each keysOf(shortcut.keys) as key (key)}<kbd>{key}</kbd>{/each}</dt>
        <dd>{t(shortcut.word)}</dd>
      </div>
    {/each}
    <div class="grid items-baseline gap-12 pad-4-0"><dt class="flex gap-6"><kbd>{'Ctrl Z'}</kbd></dt><dd>{t('key.undo')}</dd></div>
    <div class="grid items-baseline gap-12 pad-4-0"><dt class="flex gap-6"><kbd>{'0'}</kbd><kbd>{'+'}</kbd><kbd>{'−'}</kbd></dt><dd>{t('key.zoom')}</dd></div>
    <div class="grid items-baseline gap-12 pad-4-0"><dt class="flex gap-6"><kbd>{'Shift'}</kbd><kbd>{'← ↑ ↓ →'}</kbd></dt><dd>{t('key.pan')}</dd></div>
    <div class="grid items-baseline gap-12 pad-4-0"><dt class="flex gap-6"><kbd>{'Enter'}</kbd></dt><dd>{t('key.open')}</dd></div>
  </dl>
  {#snippet actions()}<button class="button" onclick={() => (presentation.help = false)}>{t('share.close')}</button><button class="button" data-need="server" data-testid="keys-manual" onclick={openManual}>{t('top.manual')}</button>{/snippet}
</Dialog>

<style>
  ul {
    grid-template-columns: repeat(auto-fill, minmax(11rem, 1fr));
    gap: var(--space-6) var(--space-16);
    margin-bottom: var(--space-16);
    padding-bottom: var(--space-16);
    margin-block: var(--space-16);
  }

  dl {
    columns: 2 20rem;
    column-gap: var(--space-32);
  }

  dl div {
    grid-template-columns: 9rem 1fr;
    break-inside: avoid;
  }

  dt {
    justify-content: flex-end;
  }

  kbd {
    padding: 0 var(--space-8);
    border: var(--stroke) solid var(--line-strong);
    border-bottom-width: var(--stroke-strong);
    border-radius: var(--radius-small);
    background: var(--chip);
    font-family: var(--mono);
    white-space: nowrap;
  }
</style>
