<script lang="ts">
  /** Makes the thing around it clickable. While a presenter's pointer rests, the picture has no controls, but a click still counts. */
  import { access } from '../../state/access.svelte';
  import { menu, openMenu } from '../../state/menu.svelte';
  import { presentation } from '../../settings/presentation.svelte';
  import { player } from '../../player/player.svelte';
  import { route } from '../../state/route.svelte';
  import { choiceOf } from './addresses';
  import { isUnseen } from '../../parts/Unseen.svelte';
  import { localize } from '../../text/index.svelte';
  import type { Line } from '../../wire';

  /** `isSpare`: a button within the thing does the same, and the keyboard stops only there. `all`: what the thing stands for. */
  const { address, name, isSpare = false, all = [] }: { address: string; name: string; isSpare?: boolean; all?: readonly Line[] } = $props();
  const isSeen = !isUnseen();
  const choice = $derived(address && isSeen ? choiceOf(address) : null);
  const chosen = $derived([route.choice, menu.open?.subject].some((each) => choice && each?.kind === choice.kind && each.id === choice.id));

  function showMenu(event: MouseEvent): void {
    const neighbours = all.flatMap((each) => {
      const subject = choiceOf(each.address);
      return subject ? [{ name: localize(each.text), subject }] : [];
    });
    openMenu(event, choice!, neighbours);
  }

  /** On the map a click opens the menu, unless the panel is showing details anyway. */
  function open(event: MouseEvent): void {
    presentation.wake();
    const hasPanel = route.choice !== null && route.choice !== player.chosen;
    if (route.view === 'overview' && access.actsHere && !hasPanel && choice!.kind !== 'event') showMenu(event);
    else route.choose(choice);
  }
</script>

{#if choice && presentation.hasControls}
  <button class="cover" tabindex={isSpare ? -1 : undefined} aria-label={name} aria-current={chosen || undefined} data-testid="open-{address}" onclick={open} oncontextmenu={showMenu}></button>
{:else if choice}
  <div class="cover" role="presentation" onclick={open} oncontextmenu={showMenu}></div>
{/if}

<style>
  button {
    border-radius: inherit;
  }

  button:hover {
    background: color-mix(in srgb, var(--ink) 7%, transparent);
  }
</style>
