<!-- In the place of "Why?" or a picture that the exercise does not allow. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { attempt } from '../actions/actions';
  import { api } from '../state/api';
  import { t } from '../text/index.svelte';

  const { aid, children }: { aid: 'why' | 'pictures'; children?: Snippet } = $props();
</script>

<div class="notice brass grid gap-8">
  <p class="leading-wide">{t(`exercise.offer.${aid}`)}</p>
  <p class="toolbar"><button class="button" data-testid="take-{aid}" onclick={() => attempt(api.help({ aid }))}>{t('exercise.take')}</button>{@render children?.()}</p>
</div>
