<script lang="ts">
  import { ICONS, type IconName } from './icons';

  /** `tone`: a colour token; without it the icon has the colour of the text. `turn`: in degrees. */
  const { name, size = 1.25, fill = false, tone, turn }: { name: IconName; size?: number; fill?: boolean; tone?: string; turn?: number } = $props();
</script>

<svg class={['block rigid', { fill }]} viewBox="0 0 24 24" style:width="{size}rem" style:height="{size}rem" style:color={tone && `var(--${tone})`} style:rotate={turn && `${turn}deg`} aria-hidden="true" focusable="false">
  <path d={ICONS[name]} />
</svg>

<style>
  svg {
    overflow: visible;
    fill: none;
    stroke: currentcolor;
    stroke-width: 1.9;
    stroke-linecap: round;
    stroke-linejoin: round;
  }

  .fill {
    fill: currentcolor;
  }
</style>
