<script lang="ts">
  import { cubicInOut } from 'svelte/easing';
  import { reducedMotion, settings } from '../../settings/settings.svelte';
  import { t } from '../../text/index.svelte';
  import { camera } from './camera.svelte';
  import Inside from './inside/Inside.svelte';
  import type { Box } from './layout';
  import { exists, type Opened } from './opened.svelte';
  import { frameOfOpened } from './frameOfOpened';

  const { what, name, boxOf }: { what: Opened; name: string; boxOf: (what: Opened) => Box | null } = $props();
  const frame = $derived(frameOfOpened(camera.pixels, settings.rem));
  const there = $derived(exists(what));

  /** Grows out of the card, and shrinks back into it. */
  function grow(_: Element, { of }: { of: Opened }) {
    const card = boxOf(of);
    const from = card ? camera.onStage(card) : { ...frame, y: frame.y + 24 };
    const [dx, dy, sx, sy] = [from.x - frame.x, from.y - frame.y, from.w / frame.w, from.h / frame.h];
    return {
      duration: reducedMotion() ? 0 : 300,
      easing: cubicInOut,
      css: (u: number, v: number) =>
        `transform: translate(${dx * v}px, ${dy * v}px) scale(${1 + (sx - 1) * v}, ${1 + (sy - 1) * v}); opacity: ${Math.min(1, 0.1 + u * 1.4)}`,
    };
  }
</script>

{#key `${what.kind}:${what.id}`}
  <section
    class="frame overflow-hidden absolute rounded-card on-card"
    data-testid="opened"
    data-still
    aria-label={name}
    style:left="{frame.x}px"
    style:top="{frame.y}px"
    style:width="{frame.w}px"
    style:height="{frame.h}px"
    transition:grow={{ of: what }}
  >
    {#if there}
      <Inside kind={what.kind} id={what.id} box={boxOf(what)} scale={camera.unit} />
    {:else}
      <p class="empty muted">{t('stage.notYet', { name })}</p>
    {/if}
  </section>
{/key}

<style>
  .frame {
    z-index: 3;
    transform-origin: 0 0;
    border: var(--stroke-strong) solid var(--brass);
    touch-action: pan-x pan-y;
  }
</style>
