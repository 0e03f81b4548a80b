<!-- A machine that has no box of its own, with its faults. -->
<script lang="ts">
  import type { IconName } from '../../../parts/icons';
  import Opener from '../../../pictures/figure/Opener.svelte';
  import { hueOf } from '../../../pictures/figure/tones';
  import { firstFitting } from '../layout/rects';
  import NoteView from '../NoteView.svelte';
  import type { Machine } from '../troubles';
  import { joined } from '../workers/notes';

  /** `room`: its width in em. `isTall`: the faults stand below the name. */
  const {
    machine,
    name = machine.host.name,
    brief = name,
    icon = 'node',
    room,
    isTall = false,
  }: { machine: Machine; name?: string; brief?: string; icon?: IconName; room: number; isTall?: boolean } = $props();
  const trouble = $derived(joined(machine.troubles));
  const whole = $derived(trouble ? `${name}: ${trouble.whole ?? trouble.text}` : name);
</script>

<span
  class={[
    'machine column middle items-center relative min-w-0 rounded',
    { tinted: trouble, 'on-chip': isTall && !trouble },
  ]}
  style:--hue={hueOf(trouble?.tone ?? 'plain')}
  title={whole}
  data-testid="machine-{machine.host.name}"
>
  {#if isTall}
    <NoteView note={{ text: name, brief, tone: trouble?.tone ?? 'plain' }} {room} />
    {#if trouble}<NoteView note={trouble} {room} />{/if}
  {:else if trouble}
    <NoteView
      note={{
        ...trouble,
        text: `${name}: ${trouble.text}`,
        brief: firstFitting([`${name}: ${trouble.brief ?? trouble.text}`], room - 1) ?? name,
      }}
      {room}
    />
  {:else}<NoteView note={{ text: name, tone: 'plain', icon }} />{/if}
  <Opener address="host:{machine.host.name}" name={whole} />
</span>

<style>
  .machine {
    min-height: 24px;
    padding-inline: 0.25em;
  }

  .machine > :global(span) {
    max-width: 100%;
  }
</style>
