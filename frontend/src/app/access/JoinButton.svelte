<!-- For people who only watch: the way to a branch of their own. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import { access } from '../../state/access.svelte';

  function goToMine(): void {
    access.following = false;
    if (access.mine) store.goTo(access.mine.id);
  }
</script>

{#if !access.actsHere && !store.inExam}
  {#if access.mine}
    <button class="button primary grow" data-testid="my-branch" disabled={access.mine.state === 'making'} onclick={goToMine}><Icon name="branch" />{t('access.mine')}</button>
  {:else}
    <button class="button primary grow" data-testid="own-branch" onclick={() => (access.joining = true)}><Icon name="branch" />{t('access.own')}</button>
  {/if}
{/if}
