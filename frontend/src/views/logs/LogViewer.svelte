<!-- The window with logs. It floats, so the view below it stays in place and can still be used. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import IconButton from '../../parts/IconButton.svelte';
  import Name from '../../parts/Name.svelte';
  import { closeLogs, type LogSubject } from '../../state/logs.svelte';
  import { t } from '../../text/index.svelte';
  import '../../text/later';
  import LogReader from './LogReader.svelte';

  const { subject }: { subject: LogSubject } = $props();
  let frame: HTMLElement;
  let isLarge = $state(false);
  /** Where the window was dragged to, and where the pointer holds it. */
  let place = $state<{ x: number; y: number } | null>(null);
  let grip: { x: number; y: number } | null = null;

  onMount(() => frame.focus());

  function grab(event: PointerEvent & { currentTarget: HTMLElement }): void {
    if (isLarge || (event.target as Element).closest('button')) return;
    grip = { x: event.clientX - frame.offsetLeft, y: event.clientY - frame.offsetTop };
    event.currentTarget.setPointerCapture(event.pointerId);
  }

  function drag(event: PointerEvent): void {
    if (grip) place = { x: event.clientX - grip.x, y: event.clientY - grip.y };
  }

  function closeOnEscape(event: KeyboardEvent): void {
    if (event.key !== 'Escape' || !frame.contains(event.target as Node)) return;
    event.stopPropagation();
    closeLogs();
  }
</script>

<svelte:document onkeydown={closeOnEscape} />

<section
  bind:this={frame}
  class={['column on-bar rounded-card overflow-hidden', { large: isLarge }]}
  style:--x={place && `${place.x}px`}
  style:--y={place && `${place.y}px`}
  tabindex="-1"
  aria-label={t('podLogs.title')}
  data-testid="log-viewer"
>
  <div
    class="handle aligned gap-8"
    role="presentation"
    onpointerdown={grab}
    onpointermove={drag}
    onlostpointercapture={() => (grip = null)}
  >
    <b class="rigid">{t('podLogs.title')}</b>
    <span class="mono tight clip grow"><Name text={subject.name} /></span>
    <IconButton icon="fit" label={t('podLogs.large')} aria-pressed={isLarge} onclick={() => (isLarge = !isLarge)} />
    <IconButton icon="cross" label={t('inspect.close')} data-testid="log-close" onclick={closeLogs} />
  </div>
  {#key subject}<LogReader {subject} />{/key}
</section>

<style>
  section {
    --width: min(66rem, 100vw);
    --height: clamp(min(17rem, 100dvh), 33dvh, 100dvh);

    position: fixed;
    z-index: 35;
    top: clamp(0px, var(--y, 3.75rem), 100dvh - var(--height));
    left: clamp(0px, var(--x, 50vw - 42rem), 100vw - var(--width));
    width: var(--width);
    height: var(--height);
    border: var(--stroke) solid var(--line-strong);
    outline: none;
    box-shadow: var(--shadow);
  }

  :global([data-upright]) section:not(.large) {
    --height: 46dvh;
    --y: 100dvh;
  }

  .large {
    --width: 100vw;
    --height: 100dvh;
  }

  .handle {
    padding: 0 var(--space-4) 0 var(--space-12);
    cursor: move;
    touch-action: none;
    user-select: none;
  }
</style>
