<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import { CLUSTER_PICTURES, route } from '../state/route.svelte';
  import { t } from '../text/index.svelte';

  /** `isBrief`: the buttons have only their icons. */
  const { isBrief = false }: { isBrief?: boolean } = $props();
</script>

<div class="joined switch" role="group" aria-label={t('picture.switch')}>
  {#each CLUSTER_PICTURES as view (view)}
    <button class="button" aria-pressed={route.view === view} title="{t(`view.${view}`)} (V)" data-testid="picture-{view}" onclick={() => route.go(view)}><Icon name={view} size={1.1} /><span class={{ sr: isBrief }}>{t(`view.${view}`)}</span></button>
  {/each}
</div>
