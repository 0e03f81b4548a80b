<script lang="ts">
  /** Draws its content with the largest type that fits, but never smaller than `least` rem; then it scrolls. */
  import { type Snippet, untrack } from 'svelte';
  import { presentation } from '../../settings/presentation.svelte';
  import { settings } from '../../settings/settings.svelte';
  import { store } from '../../state/store.svelte';
  import { Fit, provideFit } from './fit.svelte';
  import { glide, remember } from './moving';
  import './figure.css';

  /** `content`: changes when the content does. `most`: the largest type, in rem. `shape`: if there is one, content
   * that is too wide is turned upright, until its shape or the room changes. `tightens`: whether content that scrolls should give something up,
   * up to `tightest` times. `load`: grows with what needs room; when it has shrunk, the content takes back what it gave up.
   * `mayBeTall`: a graph gets narrower and taller boxes, and bars get thicker, if the type is then no smaller. */
  const { content, label, most = 1.7, least = 1, shape, tightens, tightest = 2, load = 0, mayBeTall = false, fit = new Fit(), children }: { content: unknown; label: string; most?: number; least?: number; shape?: string; tightens?: (room: HTMLElement) => boolean; tightest?: number; load?: number; mayBeTall?: boolean; fit?: Fit; children: Snippet } = $props();
  untrack(() => provideFit(fit));
  let room = $state<HTMLElement>();
  let width = $state(0);
  let height = $state(0);
  let fonts = $state(0);
  let scrolls = $state(false);
  const GROWS_AFTER_MS = 1500;
  /** A step's last frame gives up no more of its type size for the earlier ones. */
  const MOST_LOSS = 1.3;
  let fittedTo = '';
  let [tightenedAt, tightenedIn] = [0, ''];
  /** The layout is only tried, and never seen: things move from the one before it to the one after it. */
  let isTrial = false;
  /** Counts the times when the content has stopped changing. */
  let calms = $state(0);
  /** Countdowns take room in boxes. */
  const waits = $derived([...store.table('wait').values()].map((wait) => wait.id + wait.kind).join());

  function fits(element: HTMLElement, size: number): boolean {
    element.style.fontSize = `${size}px`;
    return element.scrollWidth <= element.clientWidth && element.scrollHeight <= element.clientHeight;
  }

  $effect(() => {
    const loaded = () => (fonts += 1);
    document.fonts.addEventListener('loadingdone', loaded);
    return () => document.fonts.removeEventListener('loadingdone', loaded);
  });
  $effect.pre(() => {
    void content;
    untrack(() => room && !isTrial && remember(room));
  });
  $effect(() => {
    void [shape, width];
    fit.tooWide = false;
  });
  $effect(() => {
    if (load >= tightenedAt || store.prepared) return;
    const timer = setTimeout(() => ([fit.tightness, tightenedAt] = [0, 0]), GROWS_AFTER_MS);
    return () => clearTimeout(timer);
  });
  $effect(() => {
    void [content, waits];
    const frame = [fit.tightness, width, height, fonts, settings.language, settings.rem, fit.upright, fit.isCrowded, store.prepared, calms].join();
    const element = room;
    if (!element || width === 0) return;
    const occasion = [width, height, store.prepared, settings.language].join();
    isTrial = occasion !== tightenedIn && fit.tightness > 0;
    tightenedIn = occasion;
    if (isTrial) return queueMicrotask(() => (fit.tightness = 0));
    // While a cluster changes, the type keeps its size as long as it fits: choosing one takes several layouts.
    const staysSmall = (!presentation.on || !!store.prepared) && frame === fittedTo && untrack(() => !scrolls && fits(element, fit.em));
    const timer = staysSmall && (!store.prepared || fit.isCrowded) ? setTimeout(() => (calms += 1), GROWS_AFTER_MS) : undefined;
    isTrial = !staysSmall && !choose(element);
    fittedTo = frame;
    untrack(() => (fit.layouts += 1));
    if (!isTrial) glide(element);
    return () => clearTimeout(timer);
  });

  /** It begins at the present size, which is often still right: each try is a layout. */
  function largest(room: HTMLElement): number {
    let [low, high] = [Math.ceil(settings.rem * least), Math.floor(settings.rem * most)];
    for (let size = untrack(() => fit.em), tries = 0; low < high; tries += 1) {
      size = Math.min(high, Math.max(low + 1, tries < 2 ? size : Math.ceil((low + high) / 2)));
      if (fits(room, size)) low = size;
      else high = size - 1;
    }
    return low;
  }

  function largestOfAnyShape(room: HTMLElement): number {
    room.toggleAttribute('data-tall', false);
    const flat = largest(room);
    if (!mayBeTall || fit.upright || !room.querySelector('.graph, .bars')) return flat;
    room.toggleAttribute('data-tall', true);
    return room.toggleAttribute('data-tall', fits(room, flat)) ? largest(room) : flat;
  }

  /** Returns false if the content has to give something up first. */
  function choose(room: HTMLElement): boolean {
    room.classList.add('measuring');
    const low = largestOfAnyShape(room);
    const mayCost = !!store.prepared && low * MOST_LOSS <= settings.rem * most && room.querySelector('.fig-versions') !== null;
    room.classList.toggle('measuring-last', mayCost);
    const costsMuch = mayCost && fits(room, low * MOST_LOSS);
    room.classList.remove('measuring-last');
    scrolls = !fits(room, low);
    if (store.prepared && (scrolls || costsMuch)) queueMicrotask(() => fit.giveUpRoom());
    const tighter = fit.tightness + 1;
    const givesUp = scrolls && tighter <= tightest && (tightens?.(room) ?? false);
    if (givesUp) queueMicrotask(() => ([fit.tightness, tightenedAt] = [tighter, load]));
    if (shape && room.scrollWidth > room.clientWidth) fit.tooWide = true;
    room.classList.remove('measuring');
    fit.em = low;
    return !givesUp;
  }
</script>

<!-- What scrolls must be reachable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section class={['figure h-full w-full', { scroll: scrolls, upright: fit.upright }]} tabindex={scrolls ? 0 : undefined} aria-label={label} data-testid="figure" data-fits={!scrolls} bind:this={room} bind:offsetWidth={width} bind:offsetHeight={height}>
  <div class="figure-content column">{@render children()}</div>
</section>
