<!-- The actions of a subject and of its workload, with the command of the one under the pointer. Menus and panels show it. -->
<script lang="ts">
  import type { Action, Group } from '../../actions/menus/action';
  import { groupsOf } from '../../actions/menus/groups';
  import CommandText from '../../parts/CommandText.svelte';
  import Icon from '../../parts/Icon.svelte';
  import type { Subject } from '../../state/menu.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import MoreActions from './MoreActions.svelte';
  import { followOffers } from './offers.svelte';

  interface Props {
    subject: Subject;
    /** A menu also has a title, and `first` before all other actions. */
    isMenu?: boolean;
    first?: Action[];
    /** Shown in the place of a command while the pointer is on no action. */
    about?: string;
    onchoose: (action: Action, event: MouseEvent) => void;
  }
  const { subject, isMenu = false, first = [], about = '', onchoose }: Props = $props();
  const SLOW_MS = 700;
  const offers = followOffers(() => subject);
  const isLoading = $derived(offers.value === null && !offers.failed);
  const groups = $derived(groupsOf(subject, offers.value ?? []));
  const role = $derived(isMenu ? 'menuitem' : undefined);
  /** All buttons appear together. If the run is slow, as on a site that is still starting, faults do not wait for it. */
  let isSlow = $state(false);
  $effect(() => {
    const timer = isLoading ? setTimeout(() => (isSlow = true), SLOW_MS) : void (isSlow = false);
    return () => clearTimeout(timer);
  });
  let unfolded = $state('');
  let pointed = $state('');
  const testId = (group: Group, id: string) =>
    `${isMenu ? 'menu' : 'action'}-${group === groups[0] ? '' : 'owner-'}${id}`;
  const previewed = $derived(
    groups.flatMap((group) => group.actions.filter(({ id }) => testId(group, id) === pointed))[0],
  );
  const at = (group: Group, place: Action['place']) =>
    isLoading && !isSlow ? [] : group.actions.filter((each) => each.place === place);
  const leave = () => isMenu || (pointed = '');
</script>

{#snippet button(group: Group, action: Action, look = 'button small')}
  {const id = $derived(testId(group, action.id))}
  {const isStepper = $derived(action.place === 'stepper')}
  <button
    class={[look, { danger: action.danger }]}
    {role}
    aria-label={isStepper ? `${action.label} ${action.command?.face}` : undefined}
    title={isStepper ? action.label : action.hint || undefined}
    disabled={store.restoring && !action.show}
    data-testid={id}
    onpointerenter={() => (pointed = id)}
    onpointerleave={leave}
    onblur={leave}
    onfocus={() => (pointed = id)}
    onclick={(event) => onchoose(action, event)}
  >
    {#if !isStepper}{action.command?.form ? `${action.label}…` : action.label}
    {:else if action.command?.face}{action.command.face}
    {:else}<Icon name={action.icon} size={1} />{/if}
  </button>
{/snippet}

{#snippet row(group: Group, usual: Action[], rest: 'more' | 'more-faults', stepper: Action[] = [])}
  {const [id, others] = $derived([testId(group, rest), at(group, rest)] as const)}
  {#if usual.length + others.length + stepper.length > 0}
    <div class="row flex wrapping gap-4">
      {#if stepper.length > 0}<div class="joined">
          {#each stepper as action (action.id)}{@render button(group, action)}{/each}
        </div>{/if}
      {#each usual as action (action.id)}{@render button(group, action)}{/each}
      {#if others.length > 0}
        <button
          class={['button small', { danger: rest !== 'more' }]}
          {role}
          aria-expanded={unfolded === id}
          data-testid={id}
          onclick={() => (unfolded = unfolded === id ? '' : id)}
        >
          {t(rest === 'more' ? 'act.more' : usual.length > 0 ? 'act.moreFaults' : 'act.faults')}<Icon
            name="chevron"
            size={0.9}
          />
        </button>
      {/if}
    </div>
    {#if unfolded === id}
      <MoreActions actions={others}>
        {#snippet entry(action)}{@render button(group, action, 'list-row leading-tight keep-words')}{/snippet}
      </MoreActions>
    {/if}
  {/if}
{/snippet}

<div class="relative grid gap-8 one-column" data-testid="actions">
  {#each groups as group, number (group.key)}
    <div class="grid gap-4 one-column" role="group" aria-label={group.title}>
      {#if isMenu || number > 0}<p class="clip weight-650" title={group.title}>{group.title}</p>{/if}
      {@render row(group, [...(number === 0 ? first : []), ...at(group, 'usual')], 'more', at(group, 'stepper'))}
      {@render row(group, at(group, 'fault'), 'more-faults')}
    </div>
  {/each}
  {#if offers.failed}<p class="notice red">{offers.failed === '?' ? t('app.failed') : offers.failed}</p>
  {:else if isLoading}<p class="muted">{t('inspect.loading')}</p>
  {:else if isMenu ? about || groups[0]!.actions.some(({ command, hint }) => command ?? hint) : previewed?.command?.line}
    <div
      class={[
        'preview on-chip rounded pad-4-8',
        { floating: !isMenu, 'no-phone': !isMenu || groups.length > 1 || !about },
      ]}
    >
      <p data-testid="command-preview">
        {#if previewed?.command?.line}<CommandText line={previewed.command.line} />{:else}<span class="muted">
            {previewed?.hint || about || t('act.pointAt')}
          </span>{/if}
      </p>
    </div>
  {/if}
</div>

<style>
  .row > .button {
    flex: auto;
    gap: var(--space-4);
    white-space: normal;
  }

  .joined > .button {
    min-width: 2.25rem;
  }

  [aria-expanded='true'] {
    border-color: var(--brass);
  }

  .list-row {
    padding-block: var(--space-4);
  }

  .list-row.danger {
    color: var(--red-ink);
  }

  /* A panel has no room to reserve, so there the command floats over what follows. */
  .floating {
    position: absolute;
    z-index: 3;
    inset: calc(100% + var(--space-4)) 0 auto;
    box-shadow: var(--shadow);
    pointer-events: none;
  }

  /* Its height is fixed, so that no button moves under the pointer. */
  .preview:not(.floating) p {
    display: -webkit-box;
    height: 3.9em;
    overflow: hidden;
    line-height: 1.3;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 3;
    line-clamp: 3;
  }
</style>
