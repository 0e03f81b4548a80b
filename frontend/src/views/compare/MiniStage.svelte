<script lang="ts">
  import type { AnyRecord, HostRecord, PodRecord } from '../../wire';
  import { podLook } from '../../pictures/stage/pods';

  const { records, label }: { records: Iterable<AnyRecord>; label: string } = $props();
  const all = $derived([...records]);
  const hosts = $derived(
    all.filter((r): r is HostRecord => r.type === 'host' && (r.role === 'control-plane' || r.role === 'etcd' || r.role === 'worker')).sort((a, b) => a.order - b.order),
  );
  const rows = $derived([hosts.filter((host) => host.role !== 'worker'), hosts.filter((host) => host.role === 'worker')]);
  const podsOf = (host: string) => all.filter((r): r is PodRecord => r.type === 'pod' && r.node === host);
  const partsOf = (host: string) => all.filter((r) => r.type === 'component' && r.host === host);
</script>

<div class="grid gap-8" role="img" aria-label={label}>
  {#each rows as row, i (i)}
    <div class="row flex wrapping gap-8">
      {#each row as host (host.id)}
        <div class={['host min-w-0 weight-600 boxed pad-6-8', { down: !host.up }]}>
          <span class="clip">{host.name}</span>
          <div class="flex wrapping gap-4 above-4">
            {#if i === 0}
              {#each partsOf(host.name) as part (part.id)}
                {#if part.type === 'component'}<i class={['part', part.state, 'rounded-small', { leads: part.leader }]}></i>{/if}
              {/each}
            {:else}
              {#each podsOf(host.name) as pod (pod.uid)}<i class="pod {podLook(pod)} rounded-small"></i>{/each}
            {/if}
          </div>
        </div>
      {/each}
    </div>
  {/each}
</div>

<style>
  .host {
    flex: 1 1 7rem;
    max-width: 14rem;
    min-height: 3.75rem;
  }

  .down {
    border-color: var(--red);
    border-style: dashed;
    background: color-mix(in srgb, var(--red) 14%, var(--card));
  }

  i {
    width: 0.8rem;
    height: 0.8rem;
    background: var(--grey);
  }

  .part {
    background: var(--blue);
  }

  .leads {
    background: var(--brass);
    rotate: 45deg;
  }

  .crashed,
  .stopped,
  .hung,
  .failed {
    background: none;
    border: 0.2rem solid var(--red);
  }

  .pod.running {
    background: var(--ok);
    border-radius: 50%;
  }

  .pod.starting,
  .pod.unready {
    background: var(--amber);
  }

  .pod.pending {
    background: none;
    border: 0.15rem dotted var(--amber);
  }

  .pod.off {
    background: none;
    border: 0.15rem dashed var(--grey);
  }
</style>
