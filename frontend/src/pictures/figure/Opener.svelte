<script lang="ts">
  /** Makes the thing around it clickable. While a presenter's pointer rests, the picture has no controls. */
  import { access } from '../../state/access.svelte';
  import { menu, openMenu } from '../../state/menu.svelte';
  import { presentation } from '../../settings/presentation.svelte';
  import { player } from '../../player/player.svelte';
  import { route } from '../../state/route.svelte';
  import { choiceOf } from './addresses';
  import { isUnseen } from '../../parts/Unseen.svelte';

  /** `isSpare`: a button within the thing does the same, and the keyboard stops only there. */
  const { address, name, isSpare = false }: { address: string; name: string; isSpare?: boolean } = $props();
  const isSeen = !isUnseen();
  const choice = $derived(address && isSeen ? choiceOf(address) : null);
  const chosen = $derived([route.choice, menu.open?.subject].some((each) => choice && each?.kind === choice.kind && each.id === choice.id));

  /** On the map a click opens the menu, unless the panel is showing details anyway. */
  function open(event: MouseEvent): void {
    const hasPanel = route.choice !== null && route.choice !== player.chosen;
    if (route.view === 'overview' && access.actsHere && !hasPanel && choice!.kind !== 'event') openMenu(event, choice!);
    else route.choose(choice);
  }
</script>

{#if choice && presentation.hasControls}
  <button class="cover" tabindex={isSpare ? -1 : undefined} aria-label={name} aria-current={chosen || undefined} data-testid="open-{address}" onclick={open} oncontextmenu={(event) => openMenu(event, choice)}></button>
{/if}

<style>
  button {
    border-radius: inherit;
  }

  button:hover {
    background: color-mix(in srgb, var(--ink) 7%, transparent);
  }
</style>
