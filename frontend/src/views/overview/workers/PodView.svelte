<!-- A Pod as a card with two lines, a chip with one, or a dot. -->
<script lang="ts">
  import { clicks } from '../../../actions/menus/click.svelte';
  import Countdown from '../../../parts/Countdown.svelte';
  import Icon from '../../../parts/Icon.svelte';
  import { podTitle } from '../../../pictures/figure/make';
  import Sign from '../../../pictures/figure/Sign.svelte';
  import { signOf } from '../../../pictures/figure/tones';
  import { shortPodName } from '../../../pictures/stage/pods';
  import { store } from '../../../state/store.svelte';
  import { localize, t } from '../../../text/index.svelte';
  import type { PodRecord } from '../../../wire';
  import { firstFitting, fitted, shortName, textWidth } from '../layout/rects';
  import { cardStep, type Form, slotRect } from '../layout/seats';
  import { useMap } from '../map.svelte';
  import { taskBox } from '../task';
  import Thing from '../Thing.svelte';
  import { applicationOf, briefState, ghostOf, inShort, spelledOut } from './pods';

  const { pod, form, at, isCutOff }: { pod: PodRecord; form: Form; at: number; isCutOff: boolean } = $props();
  const [LETTER, BOTH, TIMER, BESIDE_KIND, LONGEST_TAG] = [1.05, 1.5, 5, 7.5, 4.2];
  const [BESIDE_TAG, SHORTEST] = [1.2, 2];
  const KIND = 'Pod';
  const map = useMap();
  const rect = $derived(slotRect(form, at));
  const isGone = $derived(!store.table('pod').has(pod.id));
  const isSubject = $derived(!!map.focus?.pods.includes(pod.uid));
  /** Its number on the path of the request that is shown; 0 if it is not on it. */
  const hop = $derived((clicks.shown?.progress?.path.findIndex((each) => each.pod === pod.uid) ?? -1) + 1);
  const box = $derived.by(() => {
    if (isGone) return ghostOf(pod, map.isLesson);
    if (map.task) return taskBox(pod, map.task);
    const isOther = map.subjects.marks.some((mark) => mark.startsWith('pod:')) && !map.subjects.has(`pod:${pod.uid}`);
    if (map.isLesson) return { ...spelledOut(pod), faint: isOther && !pod.terminating };
    const made = inShort(pod, isCutOff, store.table('fault'));
    return { ...made, faint: !!map.focus && !isSubject && !hop && made.tone === 'ok' };
  });
  const version = $derived(map.isLesson || isGone ? undefined : map.versions.get(pod.uid));
  const versionName = $derived(version ? version.tag || t(version.isOld ? 'overview.old' : 'apps.new') : '');
  const sign = $derived(box.faint ? '' : signOf(box.tone));
  const isCard = $derived(form.level === 'card');
  const ownWords = $derived(map.ownWords.get(applicationOf(pod)) ?? []);
  const fitsBesideSign = $derived(!!firstFitting([localize(box.title), ...ownWords], rect.w - 2.2));
  const gauge = $derived(isSubject ? (map.focus?.gauge ?? '') : '');
  const showsUse = $derived(
    pod.ready &&
      pod.actual === 'running' &&
      box.tone !== 'bad' &&
      !pod.terminating &&
      !!map.parts?.useOf(pod, gauge, store),
  );
  /** In a card, its use takes the place of its state, unless that says why it is not ready. */
  const hasGauge = $derived(isCard && showsUse);
  const isSignAbove = $derived(
    isCard
      ? !map.isLesson && (hasGauge || fitsBesideSign)
      : !version && rect.w > Math.max(6.8, textWidth(localize(box.title)) + 2.3),
  );
  /** Without a free second line, a StatefulSet's ordinal stays with the name. */
  const numbered = $derived((!isCard || hasGauge) && pod.owner?.startsWith('StatefulSet/') ? [pod.name] : []);
  const titles = $derived(map.task ? [pod.name, podTitle(pod).replace(/-(?=[^-]*$)/, '…')] : [localize(box.title)]);
  const title = $derived(
    firstFitting([...numbered, ...titles, shortPodName(pod).app, ...ownWords], rect.w - (isSignAbove ? 2.2 : 0.95)) ??
      shortName(shortPodName(pod).app, ownWords, rect.w - (isSignAbove ? 2.3 : 1)),
  );
  const [state, ...rest] = $derived(
    firstFitting([localize(box.state)], rect.w - 2) ? [localize(box.state)] : localize(box.state).split(' · '),
  );
  const lines = $derived(
    [...box.lines.map(({ text }) => localize(text)), rest.join(' · ')].filter(
      (text, number) => text && cardStep(number + 1) <= form.step.y + 0.01,
    ),
  );
  const initials = $derived(rect.w >= LETTER && firstFitting([map.initials.get(applicationOf(pod)) ?? ''], rect.w));
  const wholeTag = $derived(versionName && fitted(versionName, Math.min(LONGEST_TAG, rect.w - 2.5)));
  const fitsBeside = (text: string) => textWidth(text + wholeTag) + (isCard ? 1.8 : BESIDE_TAG) < rect.w;
  /** Where a chip has no room for both, an old Pod keeps its name, and only a new one shows its version. */
  const tag = $derived(!isCard && version?.isOld && !fitsBeside(title) ? '' : wholeTag);
  const shortened = $derived(fitted(title, rect.w - textWidth(tag) - BESIDE_TAG));
  const restarts = $derived(
    isCard && store.table('wait').get(`wait/${box.address}`)?.kind === 'restart' && textWidth(title) + TIMER < rect.w,
  );
</script>

{#snippet versionTag()}
  <b
    class={['version minor rigid push-end', version?.isOld ? 'on-chip' : 'on-brass', { slim: !isCard }]}
    data-testid="version"
  >
    {tag}
  </b>
{/snippet}

{#snippet corner()}
  {#if box.tone !== 'ok' && sign && pod.node}<i class="corner absolute flex circle on-card no-pointer">
      <Sign name={sign} />
    </i>{/if}
{/snippet}

<Thing
  {box}
  {rect}
  look="{form.level !== 'dot' ? '' : initials ? 'dot' : 'dot small'} {version?.isOld ? 'old' : ''} {hop ||
  map.played.card?.pod === pod.uid
    ? 'followed'
    : ''} {isSubject ? 'subject' : ''}"
  paint={map.paintOf(applicationOf(pod))}
  name="{pod.name} {localize(isGone || isCutOff ? box.state : spelledOut(pod).state)}{versionName &&
    ` (${versionName})`}{pod.node && !map.plan.workers.has(pod.node) ? `, ${pod.node}` : ''}"
>
  {#if hop}<b class="flag absolute minor no-pointer on-brass" data-testid="hop">{hop}</b>
  {/if}
  {#if form.level !== 'dot'}
    <i class="colour painted absolute no-pointer"></i>
    <span class="words">
      {#if map.task && isCard && textWidth(title) + BESIDE_KIND < rect.w}<span class="muted">{KIND}</span>{/if}
      <b class={['clip grow weight-650', { minor: !isCard, 'fig-struck': isGone }]}>
        {tag && !isCard && !fitsBeside(title) ? (shortened.length > SHORTEST ? shortened : initials) : title}
      </b>
      {#if tag && !isCard}{@render versionTag()}{/if}
      {#if restarts}<span class="minor flex">
          <Countdown address={box.address} brief />
        </span>{:else if box.added && isCard && textWidth(title) + TIMER < rect.w}<b class="fig-badge">
          {t('apps.new')}
        </b>{:else if hasGauge && pod.restarts > 0}<span
          class="words minor rigid text-red"
          title={t('subject.restarts', { count: pod.restarts })}
        >
          <Icon name="restart" size={0.9} />{pod.restarts}
        </span>{:else if isSignAbove}<Sign name={sign} />{:else if !isCard}{@render corner()}{/if}
    </span>
    {#if showsUse && map.parts}
      <map.parts.PodUse {pod} {gauge} {isCard} />
    {:else if isCard}
      <span class="words minor {box.tone === 'ok' && !map.isLesson ? 'muted' : 'hue weight-500 tight'}">
        {#if !isSignAbove}<Sign name={sign} />{/if}<span class="clip">
          {map.isLesson ? state : briefState(state ?? '', rect.w - (isSignAbove ? 0.9 : 2))}
        </span>
        {#if tag && (box.tone === 'ok' || fitsBeside(state ?? ''))}{@render versionTag()}{/if}
      </span>
      {#each lines as text, number (number)}<span class="clip" title={text}>{text}</span>{/each}
    {/if}
  {:else if initials && (box.tone === 'ok' || rect.w >= BOTH)}<span class="minor tight">
      {initials}
    </span>{@render corner()}
  {:else if box.tone !== 'ok'}<Sign name={signOf(box.tone)} />{/if}
</Thing>

<style>
  .fig-badge {
    position: static;
  }

  /* Beside the name, it would leave a narrow chip only a few letters. */
  .corner {
    inset: -0.55em -0.4em auto auto;
    border: 0.1em solid var(--hue);
    scale: 0.72;
  }

  .flag {
    z-index: 1;
    inset: auto -0.15em -0.3em auto;
  }

  .flag,
  .version {
    padding: 0 0.3em;
    border-radius: 0.5em;
    line-height: 1.1;
  }

  .slim {
    padding: 0 0.1em;
  }

  .colour {
    inset: 0.2em auto 0.2em 0.12em;
    width: 0.32em;
    border-radius: 0.2em;
  }
</style>
