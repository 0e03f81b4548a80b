<script lang="ts">
  import Icon from '../../../parts/Icon.svelte';
  import { t } from '../../../text/index.svelte';
  import type { PodRecord } from '../../../wire';
  import { open } from '../opened.svelte';
  import PodMismatch from '../PodMismatch.svelte';
  import { POD_LOOKS, podLook, shortPodName } from '../pods';
  import type { PartOf } from './items';

  const { pod, sandbox }: { pod: PodRecord; sandbox: PartOf<'sandbox'> | undefined } = $props();
  const look = $derived(podLook(pod));
  const name = $derived(shortPodName(pod));
  /** None of its containers runs, even if the API server still reports it as running. */
  const idle = $derived(pod.actual === 'off' || pod.actual === 'stopped');
</script>

<button class={['card column gap-8 tinted', { off: look === 'off' || look === 'terminating' }]} style:--hue={POD_LOOKS[look].colour} data-testid="podcard-{pod.name}" onclick={() => open({ kind: 'pod', id: pod.uid })}>
  <span class="aligned min-w-0 gap-8"><Icon name={POD_LOOKS[look].icon} size={1.15} tone="hue" /><b class="clip">{name.app}{#if name.suffix}<span class="muted">-{name.suffix}</span>{/if}</b><span class="push-end nowrap weight-600 hue">{t(`pod.${look}`)}</span></span>
  <span class="aligned min-w-0 gap-8 between"><span class="muted">{t('inside.sandboxWord')}</span><span class="mono">{sandbox?.ip || pod.ip || '–'}</span></span>
  {#each pod.containers as container (container.name)}
    {const state = $derived(idle && container.state === 'running' ? 'terminated' : container.state)}
    <span class="aligned min-w-0 gap-8 between boxed pad-4-8"><b class="container mono clip">{container.name}</b><span class="mono muted clip">{container.image}</span><span class="nowrap weight-600 text-{state === 'running' ? 'ok' : 'amber'}">{container.reason || t(`inside.state.${state}`)}</span></span>
  {/each}
  <PodMismatch {pod} />
</button>

<style>
  /* The image is cut before the container's name is. */
  .container {
    flex: none;
    max-width: 50%;
  }

  .off {
    border-style: dashed;
  }
</style>
