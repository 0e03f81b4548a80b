<!-- The containers of a Pod whose programs are not simulated, and what runs in their place; and the settings that the others ignore. -->
<script lang="ts">
  import { access } from '../state/access.svelte';
  import { RUNTIMES } from '../parts/runtimes';
  import { defineImage } from '../state/dialogs.svelte';
  import { Items } from '../pictures/stage/inside/items';
  import { store } from '../state/store.svelte';
  import { localize, t } from '../text/index.svelte';
  import type { PodRecord } from '../wire';
  import IgnoredSettings from './IgnoredSettings.svelte';

  const { pod }: { pod: PodRecord } = $props();
  const items = $derived(new Items(store.table('interior').values(), ...RUNTIMES.map((name) => `${pod.node}/${name}`)));
  const containers = $derived(items.parts('sandbox').flatMap((sandbox) => (sandbox.uid === pod.uid ? sandbox.containers : [])));
  const notes = $derived(new Map(containers.flatMap(({ name, setup }) => (setup?.note ? [[name, setup.note] as const] : []))));
  const ignored = $derived(new Map(containers.map(({ name, ignored }) => [name, ignored])));
</script>

{#each notes as [name, note] (name)}
  {const image = $derived(pod.containers.find((each) => each.name === name)?.image)}
  <p class="notice keep-words" data-testid="pod-stand-in">
    <b class="mono">{name}</b>: {localize(note)}
    {#if image && access.may('images')}<button class="button small" onclick={() => defineImage(image)}>{t('deploy.image')}</button>{/if}
  </p>
{/each}
{#each ignored as [name, names] (name)}<IgnoredSettings {name} {names} />{/each}
