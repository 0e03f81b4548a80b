import { expect, it } from 'vitest';

const sources = import.meta.glob<string>('../**/*.{svelte,css}', { query: '?raw', import: 'default', eager: true });
const DISTANCES = /(?<=[\s{;])((?:row-|column-)?gap|border-spacing|border(?:-\w+)*-radius|font-size|padding(?:-\w+)*|margin(?:-\w+)*|box-shadow):([^;{}]*)/g;
const COLOURS = /(?<=:[^;{}]*)(?:#[0-9a-f]{3,8}\b|\b(?:rgb|hsl|oklch)a?\()/gi;
const RAW = /(?<![\w.-])[\d.]+(rem|px)/;

/** Set their own padding: cards that `pictures/stage/layout.ts` places, and bars that get smaller in low windows. */
const MEASURED = /^(pictures\/stage\/(Component|HostCard|HostTile|Pod)|app\/(ViewBar|TimeBar))\.svelte: (padding|margin)/;
/** Allowed font sizes: text in an SVG uses the SVG's units, and the root's size defines rem. */
const DRAWN = /font-size: (16px|max\(13px)/;

/** The styles of each component and style sheet. */
const styles = Object.entries(sources).map(([path, source]) => [path, path.endsWith('.css') ? source : (/<style>(.*)<\/style>/s.exec(source)?.[1] ?? '')] as const);

it('colours come from tokens.css', () => {
  const raw = styles.filter(([path]) => !path.endsWith('tokens.css')).flatMap(([path, css]) => [...css.matchAll(COLOURS)].map(([found]) => `${path}: ${found}`));
  expect(raw).toEqual([]);
});

it('distances, radii, font sizes and shadows come from tokens.css', () => {
  const raw = styles.flatMap(([path, css]) => {
    return [...css.matchAll(DISTANCES)]
      .filter(([, , value]) => RAW.test(value!))
      .map(([, property, value]) => `${path.replace('../', '')}: ${property}: ${value!.trim()}`);
  });
  expect(raw.filter((found) => !MEASURED.test(found) && !DRAWN.test(found))).toEqual([]);
});

it('components share their styles', () => {
  const blocks = new Map<string, string[]>();
  for (const [path, css] of styles) {
    for (const [, body] of css.matchAll(/\{([^{}]*)\}/g)) {
      const declarations = body!.replace(/\/\*.*?\*\//gs, '').split(';').map((one) => one.trim()).filter(Boolean).sort();
      if (declarations.length >= 4) blocks.set(declarations.join('; '), [...(blocks.get(declarations.join('; ')) ?? []), path]);
    }
  }
  expect([...blocks].filter(([, paths]) => paths.length > 1), 'use a shared class of parts.css or layout.css').toEqual([]);
});
