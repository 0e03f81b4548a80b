<script lang="ts">
  /** A component of a control plane that has given up its space: its icon, its name if that fits, and a sign for its state. */
  import Icon from '../../parts/Icon.svelte';
  import type { IconName } from '../../parts/icons';
  import { componentName, hostUp } from '../../parts/names';
  import { openMenu } from '../../state/menu.svelte';
  import { route } from '../../state/route.svelte';
  import { t } from '../../text/index.svelte';
  import type { ComponentRecord } from '../../wire';
  import type { ComponentBox } from './layout';
  import { rem } from './units';

  const { box, record }: { box: ComponentBox; record: ComponentRecord } = $props();
  const LETTER = 8.4;
  const state = $derived(hostUp(record.host) ? record.state : 'down');
  const leads = $derived(state === 'running' && record.leader === true);
  const name = $derived(componentName(record).replace('kube-', ''));
  const label = $derived(`${record.host} ${name} ${t(leads ? 'state.leader' : `state.${state}`)}`);
</script>

<button
  class={['component stage-card centered hoverable', { broken: state !== 'running', winning: leads, chosen: route.choice?.kind === 'component' && route.choice.id === record.id }]}
  data-component={record.id}
  data-state={state}
  data-testid="component-{record.id}"
  title={label}
  style:transform="translate({rem(box.x)}, {rem(box.y)})"
  style:width={rem(box.w)}
  style:height={rem(box.h)}
  onclick={() => route.choose({ kind: 'component', id: record.id })}
  oncontextmenu={(event) => openMenu(event, { kind: 'component', id: record.id })}
>
  <span class="sr">{label}</span>
  {#if name.length * LETTER + 6 <= box.w}<span class="nowrap tight" aria-hidden="true">{name}</span>{:else}<Icon name={record.name as IconName} size={1.15} />{/if}
  {#if leads || state !== 'running'}<span class="sign hue absolute circle on-card"><Icon name={leads ? 'star' : state === 'hung' ? 'hang' : 'cross'} fill={leads} size={0.85} /></span>{/if}
</button>

<style>
  .sign {
    top: -0.5em;
    right: -0.15em;
  }
</style>
