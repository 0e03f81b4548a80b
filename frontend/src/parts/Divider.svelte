<!-- The edge between two areas. It lies on the top or left edge of its parent; the pointer and the arrow keys move it. -->
<script lang="ts">
  interface Props {
    label: string;
    /** The line is upright, and moves sideways. */
    upright?: boolean;
    value: number;
    least: number;
    most: number;
    /** How much the value grows for a pixel to the right or downwards. */
    perPixel: number;
    onmove: (value: number) => void;
    testid?: string;
  }
  const { label, upright = false, value, least, most, perPixel, onmove, testid }: Props = $props();
  const KEY_PIXELS = 16;
  let begun: { at: number; value: number } | null = null;
  const placeOf = (event: PointerEvent) => (upright ? event.clientX : event.clientY);
  const move = (to: number) => onmove(Math.min(most, Math.max(least, to)));

  function byKey(event: KeyboardEvent): void {
    const by = (upright ? ['ArrowLeft', '', 'ArrowRight'] : ['ArrowUp', '', 'ArrowDown']).indexOf(event.key);
    if (by < 0) return;
    event.preventDefault();
    event.stopPropagation();
    move(value + (by - 1) * KEY_PIXELS * perPixel);
  }

  function begin(event: PointerEvent & { currentTarget: HTMLElement }): void {
    begun = { at: placeOf(event), value };
    event.currentTarget.setPointerCapture(event.pointerId);
  }
</script>

<div
  class={['no-phone absolute centered', { upright }]}
  role="separator"
  tabindex="0"
  aria-orientation={upright ? 'vertical' : 'horizontal'}
  aria-label={label}
  aria-valuenow={Math.round(value)}
  aria-valuemin={least}
  aria-valuemax={most}
  data-testid={testid}
  onpointerdown={begin}
  onpointermove={(event) => begun && move(begun.value + (placeOf(event) - begun.at) * perPixel)}
  onlostpointercapture={() => (begun = null)}
  onkeydown={byKey}
>
  <i class="rounded"></i>
</div>

<style>
  div {
    z-index: 2;
    inset: -0.35rem 0 auto;
    height: 0.7rem;
    cursor: ns-resize;
    touch-action: none;
  }

  .upright {
    inset: 0 auto 0 -0.35rem;
    width: 0.7rem;
    height: auto;
    cursor: ew-resize;
  }

  i {
    width: 3.5rem;
    height: 0.3rem;
    background: var(--grey);
  }

  .upright i {
    width: 0.3rem;
    height: 3.5rem;
  }

  div:hover,
  div:focus-visible {
    background: color-mix(in srgb, var(--brass) 45%, transparent);
  }
</style>
