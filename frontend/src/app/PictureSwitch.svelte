<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import { CLUSTER_PICTURES, route } from '../state/route.svelte';
  import { t } from '../text/index.svelte';
</script>

<div class="joined switch" role="group" aria-label={t('picture.switch')}>
  {#each CLUSTER_PICTURES as view (view)}
    <button class="button" aria-pressed={route.view === view} title="{t(`view.${view}`)} (V)" data-testid="picture-{view}" onclick={() => route.go(view)}><Icon name={view} size={1.1} />{t(`view.${view}`)}</button>
  {/each}
</div>
