<!-- The user and the rights with which the runtime has started a container. -->
<script lang="ts">
  import { t } from '../../../text/index.svelte';
  import type { SetupView } from '../../../wire';

  const MOST = 3; // capabilities by name
  const { setup }: { setup: SetupView } = $props();
  const changed = (sign: string, names: readonly string[]) => (names.length > MOST ? [`${sign}${t('inside.capabilities', { count: names.length })}`] : names.map((name) => sign + name));
  const words = $derived([
    `uid=${setup.uid} gid=${setup.gid}`,
    setup.groups.length > 0 && `groups=${setup.groups.join(',')}`,
    ...(setup.privileged ? ['privileged'] : [...changed('+', setup.added), ...changed('−', setup.dropped)]),
    setup.seccomp && 'seccomp',
    setup.read_only && t('inside.readOnlyRoot'),
  ]);
</script>

{words.filter(Boolean).join(' · ')}
