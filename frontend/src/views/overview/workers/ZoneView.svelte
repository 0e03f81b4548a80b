<!-- The frame around a zone's workers. Its name opens the zone's menu. -->
<script lang="ts">
  import Icon from '../../../parts/Icon.svelte';
  import type { Rect } from '../../../pictures/figure/geometry';
  import { presentation } from '../../../settings/presentation.svelte';
  import { access } from '../../../state/access.svelte';
  import { openMenu } from '../../../state/menu.svelte';
  import { t } from '../../../text/index.svelte';
  import { styleOf } from '../layout/rects';

  const { name, rect }: { name: string; rect: Rect } = $props();
  const open = (event: MouseEvent) => openMenu(event, { kind: 'zone', id: name });
</script>

<div class="zone absolute flex" style={styleOf(rect)} data-zone={name}>
  {#if name && presentation.hasControls && access.may('faults')}
    <button
      class="relative aligned gap-6 min-w-0 minor muted weight-600"
      aria-haspopup="menu"
      title={t('act.menu', { name })}
      data-testid="zone-{name}"
      onclick={open}
      oncontextmenu={open}
    >
      <span class="clip">{name}</span><Icon name="power" size={1} />
    </button>
  {:else}<span class="minor clip muted weight-600" title={name}>{name}</span>{/if}
</div>

<style>
  .zone {
    align-items: end;
    padding: 0 0.9em 0.15em;
    border-radius: 0.9em;
    background: color-mix(in srgb, var(--line) 28%, transparent);
  }

  /* The lines of requests pass behind the name. */
  .zone > * {
    position: relative;
    z-index: 1;
  }

  span {
    background: color-mix(in srgb, var(--line) 28%, var(--ground));
    line-height: 1.2;
  }

  button {
    min-height: 24px;
    margin-bottom: -0.55em;
    padding-bottom: 0.4em;
  }

  button:hover {
    color: var(--red-ink);
  }

  button::after {
    position: absolute;
    inset: calc(50% - var(--touch) / 2) -0.9em;
    content: '';
  }
</style>
