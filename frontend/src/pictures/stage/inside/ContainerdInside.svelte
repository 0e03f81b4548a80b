<script lang="ts">
  import { store } from '../../../state/store.svelte';
  import { durationText, secondsText } from '../../../text/format';
  import { t } from '../../../text/index.svelte';
  import ContainerRow from './ContainerRow.svelte';
  import ImageBar from './ImageBar.svelte';
  import { Items } from './items';
  import PodLink from './PodLink.svelte';
  import Section from './Section.svelte';

  const { id }: { id: string } = $props();
  const items = $derived(new Items(store.table('interior').values(), id));
  const sandboxes = $derived(items.parts('sandbox').sort((a, b) => (a.pod < b.pod ? -1 : 1)));
  const images = $derived(items.parts('image').sort((a, b) => b.size_bytes - a.size_bytes));
  const largest = $derived(Math.max(1, ...images.map((image) => image.size_bytes)));
</script>

<div class="parts grid items-start gap-16">
  <Section title={t('inside.sandboxes')} hue="orange" note={sandboxes.length} part="sandboxes">
    <div class="cards grid gap-12">
      {#each sandboxes as sandbox (sandbox.sandbox)}
        <div class={['card sandbox grid content-start gap-8', { stopped: sandbox.state !== 'ready' }]}>
          <div class="head aligned between gap-12">
            <PodLink uid={sandbox.uid} pod={sandbox.pod} />
            <span class="mono">{sandbox.ip || '–'}</span>
          </div>
          <p class="muted"><span class="mono">{sandbox.sandbox}</span> · {t(`inside.sandbox.${sandbox.state === 'ready' ? 'ready' : 'stopped'}`)} {t('node.ago', { time: secondsText(store.second * 1e9 - sandbox.since_ns) })}{#if sandbox.network_ns !== null}{' · '}{t('inside.cniShort', { time: durationText(sandbox.network_ns) })}{/if}</p>
          {#if sandbox.handler}<p data-part="handler">{t('inside.handler')} <b class="mono">{sandbox.handler}</b></p>{/if}
          {#each sandbox.containers as container (container.id)}<ContainerRow {container} />{:else}<p class="muted">{t('inside.noContainers')}</p>{/each}
        </div>
      {:else}<p class="muted">{t('inside.noSandboxes')}</p>{/each}
    </div>
  </Section>
  <Section title={t('inside.images')} hue="orange" note={images.length}>
    {#each images as image (image.image)}<ImageBar {image} {largest} />{:else}<p class="muted">{t('inside.noImages')}</p>{/each}
  </Section>
</div>

<style>
  .parts {
    grid-template-columns: minmax(0, 1.5fr) minmax(20rem, 1fr);
  }

  @container inside (max-width: 56rem) {
    .parts {
      grid-template-columns: minmax(0, 1fr);
    }
  }

  .cards {
    grid-template-columns: repeat(auto-fill, minmax(22rem, 1fr));
  }

  .sandbox {
    border: var(--stroke) solid var(--orange);
    background: color-mix(in srgb, var(--orange) 6%, var(--card));
  }

  .stopped {
    border-style: dashed;
    border-color: var(--grey);
    background: none;
  }
</style>
