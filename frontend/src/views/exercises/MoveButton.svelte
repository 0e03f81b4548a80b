<!-- Moves the student's cluster between this browser and the class's server, by its inputs. -->
<script lang="ts">
  import { access } from '../../state/access.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { attempt } from '../../actions/actions';
  import { open } from '../../actions/branches';
  import { toasts } from '../../state/toasts.svelte';
  import { api, serverFile } from '../../state/api';
  import { currentBranch } from '../../state/currentBranch.svelte';
  import { backend, inClass } from '../../backends/current';
  import { store } from '../../state/store.svelte';
  import { t } from '../../text/index.svelte';
  import { attempts } from './attempts.svelte';
  import { exercise } from '../../state/exercise.svelte';

  const { look, onfail }: { look: string; onfail?: () => void } = $props();
  const isHere = $derived(backend.runsHere(currentBranch.id));
  const isOfExam = $derived(!!attempts.list?.exams.some(({ branches }) => branches.includes(currentBranch.id)));
  const isOffered = $derived(access.view.role === 'participant' && access.isOwnHere && !isOfExam && exercise.record?.state !== 'copy');

  async function moveBranch(): Promise<void> {
    const [from, { paused }] = [currentBranch.id, store.pace];
    await api.control({ action: 'pause' });
    try {
      await open(await (await serverFile(currentBranch.path('/api/run/file?secrets=include', from))).text());
    } finally {
      if (!paused && access.actsHere) await api.control({ action: 'play' });
    }
    if (currentBranch.id !== from) await api.changeBranch(from, 'close');
  }

  async function move(): Promise<void> {
    const [link, toServer] = [inClass!, isHere];
    const before = link.usesServer;
    link.choose(toServer);
    toasts.say(t('class.moving'));
    if (exercise.record) await attempts.open(exercise.record.exercise, (sentence) => toasts.say(sentence, true));
    else await attempt(moveBranch());
    if (backend.runsHere(currentBranch.id) !== toServer) return toasts.say(t(toServer ? 'class.onServer' : 'class.inBrowser'));
    link.choose(before);
    onfail?.();
  }
</script>

{#if inClass && isOffered}
  <button class={look} disabled={exercise.moving} data-testid="move-cluster" onclick={move}><Icon name={isHere ? 'node' : 'globe'} size={1.1} />{t(isHere ? 'class.toServer' : 'class.toBrowser')}</button>
{/if}
