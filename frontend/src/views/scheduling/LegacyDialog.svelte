<script lang="ts">
  import Dialog from '../../parts/Dialog.svelte';
  import { t, tryText } from '../../text/index.svelte';
  import { legacyNames, type LegacyKind } from './legacy';

  let { open = $bindable() }: { open: boolean } = $props();
  const KINDS: LegacyKind[] = ['predicate', 'priority'];
  let typed = $state('');
  const found = $derived(legacyNames(typed));
</script>

<Dialog bind:open title={t('legacy.title')} width={88} testid="legacy">
  <p class="muted">{t('legacy.intro')}</p>
  <input type="search" bind:value={typed} placeholder={t('legacy.search')} aria-label={t('legacy.search')} />
  <!-- Scrollable, so it must be focusable. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="both scroll grid items-start gap-24 two-columns" role="region" tabindex="0" aria-label={t('legacy.title')}>
    {#each KINDS as kind (kind)}
      {const rows = $derived(found.filter((one) => one.kind === kind))}
      <table class="table">
        <caption class="text-start weight-650 text-18">{t(`legacy.${kind}`)}</caption>
        <thead><tr><th scope="col">{t('legacy.old')}</th><th scope="col">{t('legacy.now')}</th></tr></thead>
        <tbody>
          {#each rows as one (one.name)}
            <tr>
              <th scope="row" class="mono break-anywhere weight-500 tight">{one.name}</th>
              <td>
                {#each one.now as plugin (plugin)}<span class="tag mono">{plugin}</span>{:else}<span class="text-red">{t('legacy.gone')}</span>{/each}
                {#if one.note}<span class="note block muted">{tryText(`legacy.note.${one.note}`, '')}</span>{/if}
              </td>
            </tr>
          {:else}
            <tr><td colspan="2" class="muted">{t('legacy.none')}</td></tr>
          {/each}
        </tbody>
      </table>
    {/each}
  </div>
  {#snippet actions()}<button class="button" onclick={() => (open = false)}>{t('legacy.close')}</button>{/snippet}
</Dialog>

<style>
  input {
    width: 18rem;
    margin-block: var(--space-12);
  }

  .both {
    padding-right: var(--space-8);
    height: 60dvh;
  }

  caption {
    padding-bottom: var(--space-6);
  }

  tbody th {
    width: 46%;
  }

  .tag {
    margin: 0 var(--space-6) var(--space-4) 0;
  }
</style>
