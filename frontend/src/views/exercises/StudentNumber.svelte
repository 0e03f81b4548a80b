<!-- What the roster calls a student who has given no name. -->
<script lang="ts">
  import { t } from '../../text/index.svelte';
  import { attempts } from './attempts.svelte';
</script>

{#if attempts.list?.student}<p class="muted" data-testid="student-number">{t('roster.you', { number: attempts.list.student })}</p>{/if}
