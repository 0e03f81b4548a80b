<!-- The only bars of a phone that follows the presenter. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import LanguageButton from '../../parts/LanguageButton.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import { access } from '../../state/access.svelte';
  import JoinButton from './JoinButton.svelte';
</script>

{#snippet ways()}
  <button class="button" data-testid="look-around" onclick={() => (access.following = false)}>{t('access.look')}</button>
  {#if !store.lesson?.exercise}<JoinButton />{/if}
{/snippet}

<header class="aligned gap-8 pad-0-8" data-keeps-following data-testid="following">
  <Icon name="eye" tone="ok" />
  <h1 class="grow muted text-16 weight-500">{t('access.following')}</h1>
  {#if !settings.upright}<div class="flex gap-8">{@render ways()}</div>{/if}
  <LanguageButton />
</header>
{#if settings.upright}<footer class="flex gap-8 pad-8" data-keeps-following>{@render ways()}</footer>{/if}

<style>
  header {
    grid-area: top;
  }

  footer {
    grid-area: bottom;
  }
</style>
