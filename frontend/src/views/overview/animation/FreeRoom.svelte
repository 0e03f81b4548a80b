<!-- What a node has given away, and beside it, dashed, what the waiting Pod requests: of the resource that is scarcer. -->
<script lang="ts">
  import { store } from '../../../state/store.svelte';
  import { t } from '../../../text/index.svelte';
  import type { MomentRecord } from '../../../wire';

  const { node, asks, isShown }: { node: string; asks: MomentRecord; isShown: boolean } = $props();
  const GI = 2 ** 30;
  const room = $derived.by(() => {
    const record = store.timeline.at(`node/${node}`, asks.time_ns);
    if (record?.type !== 'node') return undefined;
    const both = [
      {
        all: record.cpu_milli / 1000,
        used: record.cpu_requested_milli / 1000,
        asked: asks.cpu_milli / 1000,
        key: 'animation.freeCpu' as const,
      },
      {
        all: record.memory_bytes / GI,
        used: record.memory_requested_bytes / GI,
        asked: asks.memory_bytes / GI,
        key: 'animation.freeMemory' as const,
      },
    ].filter(({ all, asked }) => all > 0 && asked > 0);
    return both.find(({ all, used, asked }) => used + asked > all) ?? both[0];
  });
</script>

{#if room && isShown}
  {@const { all, used, asked, key } = room}
  {@const scale = 100 / Math.max(all * 1.15, used + asked)}
  <div class="room column">
    <div class="meter relative">
      <i class="all absolute" style:width="{all * scale}%"></i>
      <i class="used absolute" style:width="{used * scale}%"></i>
      <i
        class="asked absolute"
        class:over={used + asked > all}
        style:left="{used * scale}%"
        style:width="{asked * scale}%"
      ></i>
    </div>
    <span class="muted">{t(key, { amount: Number(Math.max(0, all - used).toFixed(2)) })}</span>
  </div>
{/if}

<style>
  .meter {
    height: 0.9em;
  }

  i {
    height: 100%;
    border-radius: 0.25em;
  }

  .all {
    background: var(--line);
  }

  .used {
    background: var(--grey);
  }

  .asked {
    min-width: 0.3em;
    border: 0.12em dashed var(--amber);
  }

  .over {
    border-color: var(--red-ink);
  }
</style>
