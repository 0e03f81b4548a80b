<script lang="ts">
  import { ICONS, type IconName } from '../../parts/icons';

  const { name, symbol = false }: { name: IconName | '' | undefined; symbol?: boolean } = $props();
</script>

{#if name}<svg class={['fig-sign hue', { symbol }]} viewBox="0 0 24 24" style:fill={name === 'star' ? 'currentcolor' : undefined} style:stroke-width={name === 'dots' ? 4.5 : undefined} aria-hidden="true"><path d={ICONS[name]} /></svg>{/if}
