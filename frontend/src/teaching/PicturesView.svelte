<script lang="ts">
  /** The pictures of single ideas: that of a scene's or a lesson's step, or one that the user chooses, of the live cluster. */
  import FigureView from '../pictures/figure/FigureView.svelte';
  import ClusterFile from './ClusterFile.svelte';
  import DiscussionTable from './DiscussionTable.svelte';
  import Keywords from './Keywords.svelte';
  import { lessonSource } from './lessonSource.svelte';
  import PartSummary from './PartSummary.svelte';
  import { t } from '../text/index.svelte';
  import { player } from '../player/player.svelte';
  import LivePictures from '../views/pictures/LivePictures.svelte';

  const { focus } = $derived(player);
  const table = $derived(lessonSource.position?.playing.table);
  const part = $derived.by(() => {
    const playing = lessonSource.position?.playing;
    return playing?.lesson.parts[playing.part];
  });
</script>

{#if focus?.figure && focus.view === 'pictures/file'}<ClusterFile file={focus.file} figure={focus.figure} />
{:else if focus?.figure}<FigureView figure={focus.figure} versions={player.step?.figures} label={t('view.pictures')} />
{:else if focus?.view === 'pictures/table' && table}<DiscussionTable {table} />
{:else if focus?.view === 'pictures/summary' && part}<PartSummary {part} />
{:else if focus?.view === 'pictures/keywords'}<Keywords />
{:else}<LivePictures />{/if}
