<script lang="ts">
  import { activate } from '../../../actions/menus/click.svelte';
  import Icon from '../../../parts/Icon.svelte';
  import type { Rect } from '../../../pictures/figure/geometry';
  import { presentation } from '../../../settings/presentation.svelte';
  import { access } from '../../../state/access.svelte';
  import { anchorOf } from '../../../state/menu.svelte';
  import { store } from '../../../state/store.svelte';
  import { t } from '../../../text/index.svelte';
  import { styleOf } from '../layout/rects';

  const { rect }: { rect: Rect } = $props();
  const label = $derived(t('overview.addWorker'));
</script>

{#if presentation.hasControls && access.may('faults')}
  <button
    class="absolute centered muted"
    style={styleOf(rect)}
    aria-label={label}
    title={label}
    disabled={store.restoring}
    data-testid="add-worker"
    onclick={(event) => activate({ label, command: { id: 'add-worker', of: 'cluster' } }, anchorOf(event))}
  >
    <Icon name="plus" size={1.2} />
  </button>
{/if}

<style>
  button {
    border: var(--stroke) dashed var(--line-strong);
    border-radius: 0.7em;
  }

  button:hover {
    border-color: var(--brass);
    color: var(--brass);
  }
</style>
