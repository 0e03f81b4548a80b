<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import { sixteenMessages } from './sixteenMessages.svelte';

  let busy = $state(false);

  async function create(): Promise<void> {
    busy = true;
    setTimeout(() => (busy = false), 1500);
    await sixteenMessages.begin();
  }
</script>

<button class="button nowrap" disabled={busy || store.restoring} title={t('lesson.hint')} data-testid="create-pod" onclick={create}><Icon name="sequence" size={1.2} />{t('lesson.start')}</button>

<style>
  button {
    border-color: var(--brass);
    font-weight: 650;
  }
</style>
