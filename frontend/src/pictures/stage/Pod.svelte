<script lang="ts">
  import Countdown from '../../parts/Countdown.svelte';
  import { endOf } from '../../parts/ends';
  import Icon from '../../parts/Icon.svelte';
  import { openMenu } from '../../state/menu.svelte';
  import { route } from '../../state/route.svelte';
  import { reducedMotion } from '../../settings/settings.svelte';
  import { t } from '../../text/index.svelte';
  import { needsTwoLines, podMismatch, POD_LOOKS, type PodPlace, podLook, shortPodName } from './pods';
  import { rem } from './units';

  const { place, leaves }: { place: PodPlace; leaves: boolean } = $props();
  /** Fades out, unless too many Pods disappear at once. */
  function leave(_: Element) {
    return { duration: leaves && !reducedMotion() ? 420 : 0, css: (u: number) => `opacity: ${u * 0.8}` };
  }
  const pod = $derived(place.pod);
  const look = $derived(podLook(pod));
  const short = $derived(shortPodName(pod));
  /** The end of a long name. It is never cut off, because similar names differ there. */
  const end = $derived(short.suffix ? '' : endOf(short.app));
  const mismatch = $derived(podMismatch(pod));
  const reported = $derived(mismatch ? t(`pod.api.${mismatch}`, { status: pod.status }) : '');
  const word = $derived(reported ? `${t(`pod.${look}`)}, ${reported}` : t(`pod.${look}`));
  const chosen = $derived(route.choice?.kind === 'pod' && route.choice.id === pod.uid);
</script>

<button
  class={['stage-card pod', look, place.size, 'column gap-2 leading-tight tinted', { chosen, mismatch }]}
  data-testid="pod-{pod.name}"
  data-pod={pod.uid}
  data-look={look}
  style:--hue={POD_LOOKS[look].colour}
  data-mismatch={mismatch ?? ''}
  data-status={pod.status}
  data-node={pod.node ?? ''}
  style:transform="translate({rem(place.x)}, {rem(place.y)}){place.k === 1 ? '' : ` scale(${place.k})`}"
  style:width={rem(place.w / place.k)}
  style:height={rem(place.h / place.k)}
  aria-label={place.size === 'small' || place.size === 'tiny' ? t('pod.label', { name: pod.name, state: word }) : undefined}
  title="{pod.namespace}/{pod.name} · {word}"
  out:leave
  onclick={() => route.choose({ kind: 'pod', id: pod.uid })}
  oncontextmenu={(event) => openMenu(event, { kind: 'pod', id: pod.uid })}
>
  {#if needsTwoLines(place)}
    <!-- The workload's name says more than the random suffix, and so does any state but Running. -->
    {const tells = $derived(place.size === 'large' && (look !== 'running' || mismatch))}
    <span class="name app clip weight-600 tight max-w-full">{short.app}</span>
    <span class="word aligned min-w-0 max-w-full gap-2 tight">
      <span class={['icon hue', { mismatched: mismatch }]}><Icon name={mismatch ? 'question' : POD_LOOKS[look].icon} size={place.size === 'large' ? 1.05 : 0.8} /></span>
      {#if tells}<span class="clip weight-600 hue">{t(`pod.${look}`)}</span>{:else}<span class="clip muted weight-500">{short.suffix}</span>{/if}
    </span>
    <span class="sr">{tells ? `${short.suffix} ${reported}` : word}</span>
  {:else if place.size === 'large' || place.size === 'huge'}
    <span class="name flex min-w-0 nowrap weight-600 tight"><span class="app clip">{short.app.slice(0, short.app.length - end.length)}</span>{#if short.suffix}<span class="muted weight-500">-{short.suffix}</span>{:else if end}<span>{end}</span>{/if}</span>
    <span class="word aligned min-w-0 weight-600 gap-4 hue"><span class={['icon hue', { mismatched: mismatch }]}><Icon name={mismatch ? 'question' : POD_LOOKS[look].icon} size={1.05} /></span><span class="clip">{t(`pod.${look}`)}</span><Countdown address="pod:{pod.uid}" brief />{#if mismatch && place.size === 'large'}<span class="sr">{reported}</span>{/if}</span>
    {#if mismatch && place.size === 'huge'}<span class="reported clip text-amber weight-500 text-16 leading-tight">{reported}</span>{/if}
  {:else if place.size === 'medium'}
    <span class="icon hue"><Icon name={POD_LOOKS[look].icon} size={1.2} /></span>
    <span class="clip weight-600 tight max-w-full">{short.suffix || short.app}</span><span class="sr">{word}</span>
  {:else if place.size === 'line'}
    <span class="aligned min-w-0 gap-4"><span class="icon hue"><Icon name={POD_LOOKS[look].icon} size={1} /></span><span class="clip weight-600 tight">{short.app}</span></span>
    <span class="sr">{short.suffix} {word}</span>
  {:else}
    <span class="icon hue"><Icon name={POD_LOOKS[look].icon} size={place.size === 'small' ? 1.2 : 0.9} /></span>
  {/if}
</button>

<style>
  .pod {
    contain: strict;
    justify-content: center;
    padding: 0 0.35rem;
    /* Only what needs no painting in each frame is animated: many Pods change at once. */
    transition: transform 300ms;
    animation: enter 300ms ease-out;
  }

  .huge {
    padding: 0 0.55rem;
    gap: var(--space-4);
    font-size: var(--text-18);
  }

  .medium,
  .small,
  .tiny {
    align-items: center;
    padding: 0 0.15rem;
  }

  .small,
  .tiny {
    border-radius: var(--radius-small);
  }

  /* With many small Pods, each rotating icon would need its own layer. */
  :is(.large, .huge):is(.starting, .unready) .icon {
    animation: turn 1.6s steps(12) infinite;
  }

  .pending,
  .mismatch {
    border-style: dashed;
  }

  .mismatch {
    gap: 0;
  }

  .word .mismatched {
    color: var(--amber);
  }

  .terminating {
    background: none;
    opacity: 0.72;
  }

  @keyframes turn {
    to {
      transform: rotate(360deg);
    }
  }

  @keyframes enter {
    from {
      opacity: 0;
    }
  }
</style>
