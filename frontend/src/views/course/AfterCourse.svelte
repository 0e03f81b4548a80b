<!-- Where to go on after the last chapter. -->
<script lang="ts">
  import Icon from '../../parts/Icon.svelte';
  import { t } from '../../text/index.svelte';
  import { attempts } from '../exercises/attempts.svelte';

  const WAYS = [
    ['lecture', '#/study/lecture', 'scenes'],
    ['exercises', '#/exercises/level-1', 'exercises'],
  ] as const;
</script>

<section class="grid gap-8 one-column" data-testid="after-course">
  <h3>{t('course.after')}</h3>
  <div class="grid gap-8 tiles">
    {#each WAYS as [id, href, icon] (id)}
      <a
        class="boxed hoverable aligned gap-12 pad-8-12 text-ink"
        {href}
        data-testid="after-{id}"
        onclick={() => attempts.leave()}
      >
        <Icon name={icon} size={1.6} tone="brass" />
        <span class="grid min-w-0 gap-2">
          <b class="weight-600 text-18">{t(`course.after.${id}`)}</b><span class="muted">
            {t(`course.after.${id}.text`)}
          </span>
        </span>
      </a>
    {/each}
  </div>
</section>

<style>
  a {
    text-decoration: none;
  }
</style>
