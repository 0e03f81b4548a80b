<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import { loadPurposes, purposeOf } from '../parts/purpose.svelte';
  import { actionsFor } from '../actions/actions';
  import { open, type Opened } from '../pictures/stage/opened.svelte';
  import { type Choice, route } from '../state/route.svelte';
  import { store } from '../state/store.svelte';
  import { t, tryText } from '../text/index.svelte';

  const { choice }: { choice: Choice } = $props();
  const actions = $derived(actionsFor(choice));
  const purpose = $derived(purposeOf(choice));
  /** The card of the choice, if it can be opened on the stage and is not open yet. */
  const card = $derived.by((): Opened | null => {
    if (choice.kind !== 'component' && choice.kind !== 'host' && choice.kind !== 'pod') return null;
    const isOpen = route.view === 'stage' && route.open?.kind === choice.kind && route.open.id === choice.id;
    return isOpen ? null : { kind: choice.kind, id: choice.id };
  });
  const program = $derived(choice.kind === 'component' ? store.table('component').get(choice.id)?.name : undefined);
  $effect(loadPurposes);
</script>

{#if purpose}<p class="leading-wide" data-testid="purpose">{purpose}</p>{/if}
{#if card}
  <div class="toolbar">
    <button class="button max-w-full" data-testid="look-inside" title={t('inspect.insideHint')} onclick={() => open(card)}>
      <Icon name="eye" size={1.05} />{tryText(`inspect.inside.${program}`, t('inspect.inside'))}
    </button>
  </div>
{/if}
{#if actions.length > 0}
  <section>
    <h4>{t('inspect.actions')}</h4>
    <div class="toolbar">
      {#each actions as action (action.id)}
        <button class="button max-w-full" class:danger={action.danger} data-testid="action-{action.id}" title={action.hint ?? action.label} disabled={store.restoring} onclick={action.run}>
          <Icon name={action.icon} size={1.05} />{action.label}
        </button>
      {/each}
    </div>
  </section>
{/if}

<style>
  .button {
    padding-block: var(--space-4);
    white-space: normal;
  }
</style>
