<!-- A concept of the lecture, on the card of the scene that shows it. -->
<script lang="ts">
  import '../../text/later';
  import { shownRequest, stageKey } from '../../pictures/stage/inside/pipeline';
  import { spotlight } from '../../pictures/stage/inside/spotlight.svelte';
  import { route } from '../../state/route.svelte';
  import { store } from '../../state/store.svelte';
  import { localize, t } from '../../text/index.svelte';
  import type { ConceptView } from '../../wire';

  const { concept }: { concept: ConceptView } = $props();

  /** Opens an API server at a step of its pipeline; if possible, the one with the newest request that has this step. */
  function showStep(step: string): void {
    const requests = [...store.table('interior').values()].flatMap(({ id, of, part }) => (part.kind === 'request' ? [{ id, of, part }] : []));
    const shown = shownRequest(requests, null, step);
    const server = requests.find((request) => request === shown)?.of ?? [...store.table('component').values()].find(({ name }) => name === 'kube-apiserver')?.id;
    if (!server) return;
    spotlight.visit(server, step);
    route.set({ view: 'stage', choice: null, open: { kind: 'component', id: server } });
  }
</script>

<div class="notice brass grid gap-4" data-testid="concept-{concept.id}">
  <b>{localize(concept.title)}</b>
  <p class="leading-wide">{localize(concept.text)}</p>
  {#if concept.step}<button class="link pad-4-0" onclick={() => showStep(concept.step)} data-testid="step-of-{concept.id}">{t('atlas.step', { step: t(`inside.stage.${stageKey(concept.step)}`) })}</button>{/if}
  {#if concept.page}<a class="link aligned pad-4-0" href="#{concept.page}">{t('raft.sizes.open')}</a>{/if}
</div>
