<!-- A worker's kubelet, runtime and kube-proxy. A lesson shows the last two only if they are broken or its subject. -->
<script lang="ts">
  import { RUNTIMES } from '../../../parts/runtimes';
  import { box } from '../../../pictures/figure/make';
  import { t } from '../../../text/index.svelte';
  import { PARTS } from '../layout/inside';
  import { steady, useMap } from '../map.svelte';
  import Thing from '../Thing.svelte';
  import { type Machine, toneOf } from '../troubles';

  const { machine }: { machine: Machine } = $props();
  const HUES = { kubelet: 'teal', runtime: 'orange', 'kube-proxy': 'blue' } as const;
  const map = useMap();
  const parts = steady(() =>
    PARTS.flatMap((part) => {
      const rect = map.plan.inside.parts[part];
      const component = machine.components.findLast(({ name }) =>
        part === 'runtime' ? RUNTIMES.includes(name) : name === part,
      );
      if (!rect || !component) return [];
      const { id, name, state } = component;
      const { up } = machine.host;
      const [isBroken, isSubject] = [up && state !== 'running', map.subjects.hasRole(id)];
      if (part !== 'kubelet' && !isBroken && !isSubject) return [];
      const isAside = map.isAside(part === 'runtime' ? `${machine.host.name}/kubelet` : id);
      const drawn = box(id, name, {
        address: `component:${id}`,
        tone: isBroken
          ? toneOf(component, up)
          : map.isLesson || (map.focus?.isStory && !isAside)
            ? HUES[part]
            : 'plain',
        state: isBroken ? t(`state.${state}`) : '',
        faint: !up || (!isBroken && (isAside || (!isSubject && !map.played.isUndecided))),
      });
      return [{ name, rect, drawn, isBroken }];
    }),
  );
</script>

{#each parts() as { name, rect, drawn, isBroken } (name)}
  <Thing box={drawn} {rect} look="process">
    <span class={['minor nowrap tight weight-500', { hue: isBroken || !map.isLesson }]}>{name}</span>
  </Thing>
{/each}

<style>
  :global(.cluster-map .thing.process) {
    padding: 0;
    border-radius: 0.4em;
  }

  :global(.cluster-map .thing.process > .cover) {
    inset-block: min(-2px, 50% - 12px);
  }

  :global(.cluster-map:not(.lesson) .thing.process.faint) {
    border-color: transparent;
    background: color-mix(in srgb, var(--chip) 45%, transparent);
  }

  :global(.cluster-map .thing.process.plain:not(.faint)) {
    border-color: transparent;
    background: var(--chip);
  }
</style>
