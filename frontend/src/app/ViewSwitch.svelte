<!-- The switch between the views of one entry of the navigation. -->
<script lang="ts" module>
  import { route } from '../state/route.svelte';
  import { backend } from '../backends/current';

  const SCHEDULING = ['scheduling', 'explain'] as const;
  export const hasSwitch = () => backend.isLive && SCHEDULING.some((view) => view === route.view);
</script>

<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import { t } from '../text/index.svelte';
</script>

{#if hasSwitch()}
  <div class="joined switch" role="group" aria-label={t('view.scheduling')}>
    {#each SCHEDULING as view (view)}
      <button class="button" aria-pressed={route.view === view} data-testid="switch-{view}" onclick={() => route.go(view)}><Icon name={view} size={1.1} />{t(`switch.${view}`)}</button>
    {/each}
  </div>
{/if}
