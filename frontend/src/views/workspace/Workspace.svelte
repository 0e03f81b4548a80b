<!-- Text, picture and terminal together. A phone shows one of them. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Divider from '../../parts/Divider.svelte';
  import Tabs from '../../parts/Tabs.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { t } from '../../text/index.svelte';
  import { type Area, SHARES, workspace } from './workspaceState.svelte';

  interface Props {
    text: Snippet;
    terminal: Snippet;
    /** None in an exam. */
    picture?: Snippet | undefined;
    /** The picture's place only offers it, and needs little room. */
    isOffer: boolean;
    /** Something is happening in the picture, so a phone points to it. */
    hasNews: boolean;
    /** Above the terminal; on a phone above all areas. */
    notes: Snippet;
    /** Beside a phone's tabs. */
    status: Snippet;
    textName: string;
  }
  const { text, terminal, picture, isOffer, hasNews, notes, status, textName }: Props = $props();
  let [width, height] = $state([1, 1]);
  const areas = $derived<Area[]>(picture ? ['task', 'terminal', 'picture'] : ['task', 'terminal']);
  const area = $derived(areas.includes(workspace.area) ? workspace.area : 'task');
  const isDivided = $derived(!!picture && !isOffer);
</script>

{#if settings.phone}
  <div class="column grow min-h-0">
    <div class="aligned between gap-8 pad-0-8 line-bottom on-bar rigid">
      <Tabs
        label={t('view.exercise')}
        tabs={areas}
        selected={area}
        nameOf={(each) => (each === 'task' ? textName : t(each === 'terminal' ? 'view.terminal' : 'workspace.picture'))}
        onselect={(each) => (workspace.area = each)}
        testid="lab-tab"
      />
      {@render status()}
    </div>
    {@render notes()}
    {#if hasNews && isDivided && area !== 'picture'}
      <div class="column pad-4-8 rigid">
        <button class="button primary" data-testid="watch-picture" onclick={() => (workspace.area = 'picture')}>
          {t('course.watch')}
        </button>
      </div>
    {/if}
    <div class={['column grow min-h-0', { away: area !== 'task' }]}>{@render text()}</div>
    <!-- A terminal that is not shown would open the phone's keyboard. -->
    {#if area !== 'task'}<div class="column grow min-h-0">
        {@render (area === 'picture' ? picture : terminal)?.()}
      </div>{/if}
  </div>
{:else}
  <div class="flex grow min-h-0" bind:clientWidth={width} bind:clientHeight={height}>
    <div class="column rigid min-h-0 line-right on-bar" style:width="{workspace.shares.text}%">{@render text()}</div>
    <div class="column grow min-w-0 relative">
      <Divider
        upright
        label={t('workspace.textWidth')}
        value={workspace.shares.text}
        {...SHARES.text}
        perPixel={100 / width}
        onmove={(share) => workspace.divide('text', share)}
        testid="divider-text"
      />
      {#if picture}<div
          class="column rigid min-h-0 overflow-hidden line-bottom"
          style:height={isDivided ? `${workspace.shares.picture}%` : undefined}
        >
          {@render picture()}
        </div>{/if}
      <div class="column grow min-h-0 relative">
        {#if isDivided}<Divider
            label={t('workspace.pictureHeight')}
            value={workspace.shares.picture}
            {...SHARES.picture}
            perPixel={100 / height}
            onmove={(share) => workspace.divide('picture', share)}
            testid="divider-picture"
          />{/if}
        {@render notes()}
        {@render terminal()}
      </div>
    </div>
  </div>
{/if}

<style>
  .away {
    display: none;
  }

  /* An editor or a pager needs more lines than a prompt. */
  .relative:has(:global(.file-editor)) > .overflow-hidden {
    max-height: 25%;
  }
</style>
