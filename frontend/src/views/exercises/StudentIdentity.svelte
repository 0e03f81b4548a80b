<!-- Who this student is for the lecturer: somebody of the class list, or a number if they have given no name. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { access } from '../../state/access.svelte';
  import { attempt } from '../../actions/actions';
  import { t } from '../../text/index.svelte';
  import { attempts } from './attempts.svelte';

  onMount(() => void (access.view.is_class && attempt(access.load()))); // the list may be newer than the page
</script>

{#if access.view.needs_code}
  <p class="notice brass aligned wrapping gap-12"><span class="grow">{t('class.needsCode')}</span><button class="button primary" data-testid="enter-code" onclick={() => (access.enteringCode = true)}>{t('class.enterCode')}</button></p>
{:else if access.view.student_id}
  <p class="aligned wrapping gap-12"><span class="muted break-anywhere" data-testid="signed-in">{t('class.you', { name: `${access.view.student_id} ${access.view.name}` })}</span><button class="button small" data-testid="sign-out" onclick={() => (access.signingOut = true)}>{t('class.signOut')}</button></p>
{:else if attempts.list?.student}<p class="muted" data-testid="student-number">{t('roster.you', { number: attempts.list.student })}</p>{/if}
