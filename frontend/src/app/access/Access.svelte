<!-- Roles of a class: sends or follows the presenter's view, and shows the QR code. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { attempt } from '../../actions/actions';
  import { currentPlace } from '../../actions/place';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import type { PresenterView } from '../../wire';
  import { access, NEEDS } from '../../state/access.svelte';
  import { answerOtherTabs } from './browserWork';
  import { follow, viewHere, ViewSender } from './following';
  import Invitation from './Invitation.svelte';
  import JoinDialog from './JoinDialog.svelte';
  import SignOutDialog from './SignOutDialog.svelte';
  import { signIn } from './signIn.svelte';

  const QUIET_KEYS = ['Tab', 'Shift', 'Control', 'Alt', 'Meta', 'Escape'];
  const sender = new ViewSender();
  const presents = $derived(access.view.is_class && access.view.role === 'presenter');
  const follows = $derived(access.follows);
  const shownBranch = $derived(store.prepared || store.run?.branch);
  /** The presenter's view can arrive before the step that it names. */
  const hasPresentersStep = $derived(store.stories.some(({ id, steps }) => id === store.presented?.story && steps.length > store.presented.story_step));
  let isFirst = true;
  let isPostponed = false;
  /** Counts the dialogs after which the page catches up with the presenter. */
  let closed = $state(0);

  $effect(() => {
    document.documentElement.dataset['denied'] = NEEDS.filter((need) => !access.may(need)).join(' ');
  });
  onMount(answerOtherTabs);
  $effect(() => {
    const { student_id } = access.view;
    if (student_id) untrack(() => signIn.admit(student_id));
  });
  $effect(() => void (store.connection !== 'connecting' && access.noteConnection(store.connection === 'lost')));
  $effect(() => {
    if (presents) sender.show(viewHere());
  });
  $effect(() => {
    if (!isFirst || !follows || !shownBranch) return;
    isFirst = false;
    // A page that is opened or reloaded in the person's own branch stays there.
    if (access.actsHere) access.following = false;
  });
  $effect(() => {
    const wanted = store.presented;
    void closed;
    // Once more when the branch has arrived, for the instant in it.
    void hasPresentersStep;
    if (follows && wanted && shownBranch) untrack(() => followUnlessBusy(wanted));
    else store.playback.player.lead = null;
  });

  /** The page does not change below an open dialog: somebody may be typing there. */
  function followUnlessBusy(wanted: PresenterView): void {
    isPostponed = currentPlace().dialog !== null;
    if (!isPostponed) follow(wanted);
  }

  /** People who look around by themselves stop following. On a phone that takes a tap: scrolling does not count. */
  function lookAround(event: Event): void {
    if (!follows || (event instanceof KeyboardEvent && QUIET_KEYS.includes(event.key))) return;
    if (event.type === (settings.phone ? 'pointerdown' : 'click')) return;
    if (event.target instanceof Element && event.target.closest('[data-keeps-following], dialog')) return;
    access.following = false;
  }
</script>

<svelte:window onstorage={() => access.recallAddress()} onpointerdowncapture={lookAround} onclickcapture={lookAround} onkeydowncapture={lookAround} onclosecapture={() => isPostponed && closed++} />

<JoinDialog />
{#if access.enteringCode || signIn.isLocked}{#await import('./CodeDialog.svelte') then { default: CodeDialog }}<CodeDialog />{/await}
{:else if access.signingOut}<SignOutDialog />{/if}
{#if presents}
  <Dialog bind:open={access.inviting} title={t('access.invite')} width={40} testid="invitation">
    {#if access.inviting}<Invitation />{/if}
    {#snippet actions()}
      <button class="button" data-testid="stop-presenting" onclick={() => attempt(access.leave())}>{t('access.stop')}</button>
      <!-- svelte-ignore a11y_autofocus -->
      <button class="button primary" autofocus onclick={() => (access.inviting = false)}>{t('access.close')}</button>
    {/snippet}
  </Dialog>
{/if}
