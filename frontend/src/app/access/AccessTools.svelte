<!-- In the top bar: one's role in a class. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { route } from '../../state/route.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { t } from '../../text/index.svelte';
  import { access } from '../../state/access.svelte';
  import JoinButton from './JoinButton.svelte';

  const { narrow }: { narrow: boolean } = $props();
  const role = $derived(access.view.role);
  const who = $derived(role === 'viewer' ? t('access.viewer') : access.view.name || t('roster.who'));
  const followText = $derived(t(access.following ? 'access.following' : 'access.follow'));
</script>

{#if access.view.is_class}
  {#if role === 'presenter'}
    <button class="button" data-testid="invite" aria-label="{t('access.presenter')}: {t('access.invite')}" title={t('access.invite')} onclick={() => (access.inviting = true)}>
      <Icon name="code" /><span class={{ sr: narrow }} data-testid="role">{t('access.presenter')}</span>
    </button>
  {:else}
    <button class="button" data-testid="follow" aria-pressed={access.following} aria-label="{who}: {followText}" title={followText} onclick={() => (access.following = !access.following)}>
      <Icon name="eye" /><span class={{ sr: narrow }} data-testid="role">{who}</span>
    </button>
    {#if !settings.phone && !route.isExercises}<JoinButton />{/if}
  {/if}
{/if}
