<script lang="ts">
  /** The pictures of single ideas: that of a scene's or a lesson's step, or one that the user chooses, of the live cluster. */
  import FigureView from '../../figure/FigureView.svelte';
  import { store } from '../../state/store.svelte';
  import ClusterFile from '../../teaching/ClusterFile.svelte';
  import DiscussionTable from '../../teaching/DiscussionTable.svelte';
  import Keywords from '../../teaching/Keywords.svelte';
  import { teaching } from '../../teaching/teaching.svelte';
  import { t } from '../../text/index.svelte';
  import { presenter } from '../scenes/presenter.svelte';
  import LivePictures from './LivePictures.svelte';

  const { focus } = $derived(presenter);
</script>

{#if focus?.figure && focus.view === 'pictures/file'}<ClusterFile file={focus.file} figure={focus.figure} />
{:else if focus?.figure}<FigureView figure={focus.figure} label={t('view.pictures')} />
{:else if focus?.view === 'pictures/table' && store.lesson?.table}<DiscussionTable table={store.lesson.table} />
{:else if focus?.view === 'pictures/keywords'}<Keywords />
{:else if !teaching.isHere || store.lesson?.waits || store.lesson?.away}<LivePictures />{/if}
