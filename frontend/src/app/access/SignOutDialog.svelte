<!-- Sends a student's unsent work, offers to save the rest, and then removes all their data from this browser. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { attempt } from '../../actions/actions';
  import { access } from '../../state/access.svelte';
  import { api } from '../../state/api';
  import { t } from '../../text/index.svelte';
  import BrowserWork from './BrowserWork.svelte';
  import { clusters } from './browserWork';
  import { signIn } from './signIn.svelte';

  let sending = $state<'busy' | 'done' | 'failed'>('busy');
  let busy = $state(false);
  let wrong = $state('');

  async function send(): Promise<boolean> {
    sending = 'busy';
    sending = await Promise.resolve(clusters?.sendAll()).then(
      () => 'done' as const,
      () => 'failed' as const,
    );
    return sending === 'done';
  }

  /** Nothing is removed unless the server has ended the session. Unsent work is given up only after a warning. */
  async function signOut(): Promise<void> {
    const isWarned = sending === 'failed';
    [busy, wrong] = [true, ''];
    if ((await send()) || isWarned) {
      if (await attempt(api.leaveRole(), () => (wrong = t('class.notSignedOut')))) return signIn.removeData();
    }
    busy = false;
  }

  onMount(() => void send());
</script>

<Dialog bind:open={access.signingOut} title={t('class.signOut')} width={34} testid="sign-out-dialog">
  <div class="grid gap-12 above-6 one-column">
    <p class="leading-wide">{t('class.signOutWhat')}</p>
    {#if sending === 'busy'}<p class="muted" role="status">{t('class.sending')}</p>
    {:else if sending === 'failed'}
      <p class="notice red aligned wrapping gap-12" role="alert" data-testid="not-sent">
        <span class="grow">{t('class.notSent')}</span><button
          class="button small"
          data-testid="send-again"
          onclick={send}
        >
          {t('class.sendAgain')}
        </button>
      </p>
    {/if}
    <BrowserWork hasUnsent={sending === 'failed'} />
    {#if wrong}<p class="notice red" role="alert" data-testid="not-signed-out">{wrong}</p>{/if}
  </div>
  {#snippet actions()}
    <button class="button" onclick={() => (access.signingOut = false)}>{t('exercise.cancel')}</button>
    <button class="button primary" disabled={busy || sending === 'busy'} data-testid="sign-out-yes" onclick={signOut}>
      {t(sending === 'failed' ? 'class.signOutAnyway' : 'class.signOut')}
    </button>
  {/snippet}
</Dialog>
