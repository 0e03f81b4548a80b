<!-- The three ways to begin. -->
<script lang="ts">
  import Icon from '../parts/Icon.svelte';
  import { settings } from '../settings/settings.svelte';
  import { route } from '../state/route.svelte';
  import { t } from '../text/index.svelte';

  const WAYS = [
    { id: 'learn', icon: 'course', go: () => route.go('course') },
    { id: 'teach', icon: 'projector', go: () => route.go('scenes') },
    { id: 'explore', icon: 'bolt', go: () => (settings.tried = ['explore']) },
  ] as const;
</script>

{#each WAYS as { id, icon, go } (id)}
  <button class="button" class:primary={id === 'learn'} data-testid="first-{id}" onclick={go}>
    <Icon name={icon} size={1.3} />
    <span class="grid"><b>{t(`first.${id}`)}</b><span class="weight-400">{t(`first.${id}.text`)}</span></span>
  </button>
{/each}
