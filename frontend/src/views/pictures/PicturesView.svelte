<script lang="ts">
  /** The pictures of single ideas: that of a scene's step, or one that the user chooses, of the live cluster. */
  import FigureView from '../../figure/FigureView.svelte';
  import { t } from '../../text/index.svelte';
  import { presenter } from '../scenes/presenter.svelte';
  import LivePictures from './LivePictures.svelte';
</script>

{#if presenter.focus?.figure}<FigureView figure={presenter.focus.figure} label={t('view.pictures')} />{:else}<LivePictures />{/if}
