/** Exports the whole diagram as a picture or as text. */
import { settings, type Theme } from '../../settings/settings.svelte';
import { store } from '../../state/store.svelte';
import { clockText, durationText } from '../../text/format';
import { t } from '../../text/index.svelte';
import type { Diagram } from './layout';
import { mermaidOf } from './mermaid';
import type { Sequence } from './model';
import { svgOf } from './svg';
import { foldWords } from './words';

const gap = (ns: number) => t('sequence.gap', { time: durationText(ns) });

/** A diagram that is laid out for slides. */
export interface Exported {
  sequence: Sequence;
  diagram: Diagram;
  /** The name and host of a lifeline. */
  head: (id: string) => { name: string; host: string };
  /** The instants that it spans. */
  span: readonly [number, number];
}

export function mermaidText({ sequence, diagram, head }: Exported, title: string): string {
  return mermaidOf(sequence, diagram, diagram.rows.length, {
    title,
    name: (id) => Object.values(head(id)).filter(Boolean).join(' '),
    gap,
    fold: foldWords,
  });
}

export function svgText({ sequence, diagram, head, span }: Exported, title: string, theme: Theme): string {
  const subtitle = [store.run?.cluster, span.map(clockText).join(' – ')].filter(Boolean).join(' · ');
  return svgOf(sequence, diagram, diagram.rows.length, coloursOf(theme), {
    title,
    subtitle,
    head,
    gap,
    fold: foldWords,
    took: durationText,
    protocol: (protocol) => t(`protocol.${protocol}`),
  });
}

/** Reads a theme's colours from the style sheets. Works for every theme, not only for the current one. */
function coloursOf(theme: Theme): Map<string, string> {
  const found = new Map<string, string>();
  const shown = getComputedStyle(document.documentElement);
  for (const sheet of document.styleSheets) {
    for (const rule of sheet.cssRules) {
      if (!(rule instanceof CSSStyleRule)) continue;
      const root = rule.selectorText === ':root';
      const themed = rule.selectorText.startsWith(':root[data-theme=') && rule.selectorText.includes(theme);
      if (!root && !themed) continue;
      for (const name of rule.style) {
        const value = rule.style.getPropertyValue(name).trim();
        if (name.startsWith('--') && /^#[0-9a-f]{3,8}$/i.test(value)) found.set(name, value);
      }
    }
  }
  if (theme === settings.theme && !found.size) for (const name of shown) if (name.startsWith('--')) found.set(name, shown.getPropertyValue(name).trim());
  return found;
}
