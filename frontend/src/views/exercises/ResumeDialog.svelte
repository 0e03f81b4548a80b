<!-- Offers to continue from a hand-in that the user has brought. -->
<script lang="ts">
  import { access } from '../../state/access.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { attempt } from '../../actions/actions';
  import { toasts } from '../../state/toasts.svelte';
  import { api } from '../../state/api';
  import { t } from '../../text/index.svelte';
  import { attempts } from './attempts.svelte';
  import { exercise } from '../../state/exercise.svelte';

  let busy = $state(false);
  let problem = $state('');

  async function resume(): Promise<void> {
    busy = true;
    const list = await attempt(api.resume(exercise.offered), (sentence) => (problem = sentence));
    busy = false;
    if (!list) return;
    attempts.take(list);
    if (exercise.record) attempts.leave();
    exercise.offered = '';
    toasts.say(t('exercise.resumed'));
    await attempt(access.load());
  }
</script>

<Dialog bind:open={() => true, () => (exercise.offered = '')} title={t('exercise.resume')} width={34} testid="resume-dialog">
  <p class="above-6 leading-wide">{t('exercise.resumeAsk')}</p>
  {#if problem}<p class="notice red above-6" role="alert">{problem}</p>{/if}
  {#snippet actions()}
    <button class="button" onclick={() => (exercise.offered = '')}>{t('exercise.cancel')}</button>
    <button class="button primary" disabled={busy} data-testid="resume-yes" onclick={resume}>{t(busy ? 'inspect.loading' : 'exercise.continue')}</button>
  {/snippet}
</Dialog>
