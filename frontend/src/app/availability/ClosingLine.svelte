<!-- What the latest crash or outage means for the applications, and what could be tried instead. -->
<script lang="ts">
  import { attempt } from '../../actions/actions';
  import { tryAgain } from '../../actions/tryAgain';
  import Icon from '../../parts/Icon.svelte';
  import IconButton from '../../parts/IconButton.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { Improvement } from '../../wire';
  import { dismissClosingLine } from './shown.svelte';

  const ICONS = { ok: 'tick', wait: 'clock', bad: 'cross' } as const;
  const record = $derived(store.table('consequence').get('consequence'));
  let isTrying = $state(false);

  // The animation of the user's next action needs the room.
  $effect(
    () =>
      void (
        store.moment?.source === 'kubectl' &&
        record &&
        record.tone !== 'bad' &&
        record.began_ns < store.moment.time_ns &&
        dismissClosingLine()
      ),
  );

  async function again(improvement: Improvement): Promise<void> {
    isTrying = true;
    await attempt(tryAgain(improvement));
    isTrying = false;
  }
</script>

{#if record}
  {@const { improvement } = record}
  <section
    class="closing aligned gap-4-8 line-top on-bar"
    class:wrapping={settings.upright}
    aria-label={t('again.label')}
    data-testid="closing-line"
    data-tone={record.tone}
  >
    {#if !settings.phone}<Icon
        name={ICONS[record.tone]}
        size={1.5}
        tone={record.tone === 'bad' ? 'red-ink' : record.tone === 'ok' ? 'ok' : 'amber'}
      />{/if}
    <p class="weight-650 leading-tight keep-words" class:text-20={!settings.phone} role="status">
      {localize(record.text)}
    </p>
    {#if improvement && improvement.from_ns > store.horizonNs}
      <button
        class="button rigid"
        data-need="branch"
        disabled={isTrying}
        data-testid="try-again"
        onclick={() => again(improvement)}
      >
        <Icon name="branch" size={1.1} tone="brass" />{localize(improvement.label)}
      </button>
    {/if}
    <IconButton icon="cross" label={t('toast.close')} data-testid="closing-dismiss" onclick={dismissClosingLine} />
  </section>
{/if}

<style>
  .closing {
    padding: var(--space-4) var(--space-8) var(--space-4) var(--space-16);
  }

  p {
    flex: 1 1 0;
  }

  .wrapping .button {
    flex-basis: 100%;
    order: 1;
  }
</style>
