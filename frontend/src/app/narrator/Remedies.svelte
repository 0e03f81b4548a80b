<!-- Beside the narrating line: the open problems, and what can be done about them. -->
<script lang="ts">
  import { attempt, heal } from '../../actions/actions';
  import { tryAgain } from '../../actions/tryAgain';
  import { narrator } from '../../pictures/narration/narration.svelte';
  import { presentation } from '../../settings/presentation.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { access } from '../../state/access.svelte';
  import { undoOffer } from '../../state/undoOffer.svelte';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { Improvement } from '../../wire';
  import { lanes } from '../availability/shown.svelte';

  const consequence = $derived(access.may('why') ? narrator.consequence : undefined);
  const improvement = $derived(
    consequence?.improvement && consequence.improvement.from_ns > store.horizonNs ? consequence.improvement : null,
  );
  const undo = $derived(undoOffer.current);
  let isTrying = $state(false);

  /** The lanes compare the two tries. */
  async function again(chosen: Improvement): Promise<void> {
    isTrying = true;
    undoOffer.clear();
    await attempt(tryAgain(chosen));
    [isTrying, lanes.areOpen] = [false, true];
  }
</script>

{#if presentation.hasControls}
  {#if undo && !(improvement && settings.phone)}
    <button
      class="button"
      data-testid="undo-fault"
      onclick={() => {
        undo();
        undoOffer.clear();
      }}
    >
      {t('faults.undo')}
    </button>
  {/if}
  {#if improvement}
    <button
      class="button"
      data-need="branch"
      disabled={isTrying}
      data-testid="try-again"
      onclick={() => again(improvement)}
    >
      {localize(improvement.label)}
    </button>
  {/if}
{/if}
{#if narrator.problems > 0 && access.may('why')}
  <button
    class={['button danger', { notice: narrator.notice }]}
    data-testid="open-problems"
    onclick={() => route.choose({ kind: 'problems', id: 'all' })}
  >
    {#if narrator.notice}
      <span class="clip" data-testid="outage-notice">{narrator.notice.title}</span>
    {:else}{t('narrator.problems', { count: narrator.problems })}{/if}
  </button>
{/if}
{#if presentation.hasControls}
  {#if store.table('fault').size + store.table('chaos').size > 0}
    <button class="button repair" data-need="repair" data-testid="heal-all" title={t('top.fault.heal')} onclick={heal}>
      {t('faults.heal')}
    </button>
  {:else if consequence && consequence.tone !== 'bad' && (improvement || !store.story)}
    <button class="button" data-testid="narration-dismiss" onclick={() => narrator.dismiss()}>
      {t('narrator.dismiss')}
    </button>
  {/if}
{/if}

<style>
  .notice {
    max-width: min(24rem, 34vw);
  }

  .button.repair,
  .button.repair:hover {
    border-color: transparent;
    background: var(--ok);
    color: var(--card);
  }
</style>
