/** The HTML of a saved file: the page in one script (`scripts/saved.ts`), the fonts that its texts need, and the data. */
import { xml } from '../../../pictures/drawing';
import { en } from '../../../text/en';
import { t } from '../../../text/index.svelte';
import { ko } from '../../../text/ko';
import { base64, compress, decompress } from '../packing';

const FACE = /@font-face\{[^}]*\}/g;
/** It comes after the others in the page's font lists. */
const FALLBACK = 'Noto Sans KR';
const TAGS_BYTES = 4000;

interface Face {
  rule: string;
  has: (character: string) => boolean;
}

/** `path`: from the folder with the bundle's scripts. */
async function bundled(path: string): Promise<Response> {
  const response = await fetch(new URL(path, import.meta.url), { cache: 'no-cache' }).catch(() => undefined);
  if (!response?.ok) throw new Error(t('saved.noPart', { name: path.split('/').at(-1)! }));
  return response;
}

function faceOf(rule: string): Face {
  const ranges = [...rule.matchAll(/U\+([\dA-F?]+)(?:-([\dA-F]+))?/gi)].map(([, from, to]) => [parseInt(from!.replaceAll('?', '0'), 16), parseInt(to ?? from!.replaceAll('?', 'F'), 16)] as const);
  return { rule, has: (character) => ranges.some(([from, to]) => from <= character.codePointAt(0)! && character.codePointAt(0)! <= to) };
}

/** Runs in the file, before all else. */
function begin(read: typeof decompress, nonce: string): void {
  const start = async () => {
    const [styles, code] = await Promise.all(document.getElementById('page')!.textContent.split('\n').map(read));
    document.head.append(Object.assign(document.createElement('style'), { textContent: styles }));
    document.head.append(Object.assign(document.createElement('script'), { type: 'module', nonce, textContent: code }));
  };
  start().catch(() => (document.getElementById('unreadable')!.hidden = false));
}

export class PageParts {
  private readonly fonts = new Map<Face, string>();
  private readonly covered = new Set<string>();

  private constructor(
    private readonly lines: string,
    private readonly faces: Face[],
    readonly licences: string,
  ) {}

  static async load(): Promise<PageParts> {
    const [styles = '', code = '', licences = ''] = await Promise.all(['../saved/page.css', '../saved/page.js', '../licences.md'].map(async (path) => (await bundled(path)).text()));
    const lines = await Promise.all([styles.replace(FACE, ''), code].map(compress));
    const page = new PageParts(lines.join('\n'), (styles.match(FACE) ?? []).map(faceOf), licences);
    await page.cover(`a→✓${Object.values(en).join('')}${Object.values(ko).join('')}`, Infinity);
    return page;
  }

  get bytes(): number {
    return [...this.fonts.values()].reduce((sum, rule) => sum + rule.length, TAGS_BYTES + this.lines.length);
  }

  /** Adds the fonts for characters, up to `room` bytes. The computer's own fonts show the others. */
  async cover(characters: Iterable<string>, room: number): Promise<void> {
    const most = this.bytes + room;
    for (const character of [...characters]) {
      if (this.covered.has(character)) continue;
      this.covered.add(character);
      const all = this.faces.filter(({ has }) => has(character));
      const own = all.filter(({ rule }) => !rule.includes(FALLBACK));
      for (const face of (own.length > 0 ? own : all.slice(-1)).filter((each) => !this.fonts.has(each))) {
        const file = /url\(\.\/([^)]+)\)/.exec(face.rule);
        const rule = file ? face.rule.replace(file[0], `url(data:font/woff2;base64,${base64(new Uint8Array(await (await bundled(file[1]!)).arrayBuffer()))})`) : face.rule;
        if (this.bytes + rule.length <= most) this.fonts.set(face, rule);
      }
    }
  }

  /** Only `title` is written as text; all else that people have typed is in base64. */
  html(kind: 'run' | 'lesson', title: string, data: readonly string[], prepared: readonly string[]): string {
    const nonce = base64(crypto.getRandomValues(new Uint8Array(18)));
    const policy = `default-src 'none'; script-src 'nonce-${nonce}'; style-src 'unsafe-inline'; img-src data: blob:; font-src data:; base-uri 'none'; form-action 'none'`;
    return `<!doctype html>
<html>
<head>
<meta charset="utf-8">
<meta http-equiv="content-security-policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1, minimum-scale=1, interactive-widget=resizes-content">
<meta name="color-scheme" content="dark light">
<title>${xml(title)}</title>
<link rel="icon" href="data:,">
</head>
<body data-saved="${kind}">
<div id="app"><p>${xml(title)}</p><p id="unreadable" role="alert" hidden>${xml(en['saved.unreadable'])}<br>${xml(ko['saved.unreadable'])}</p></div>
<noscript>${xml(en['saved.noScript'])}<br>${xml(ko['saved.noScript'])}</noscript>
<script nonce="${nonce}">addEventListener('DOMContentLoaded', () => (${begin})(${decompress}, '${nonce}'))</script>
<style>${this.faces.map((face) => this.fonts.get(face) ?? '').join('')}</style>
<script type="text/plain" id="page">${this.lines}</script>
<script type="text/plain" id="prepared">${prepared.join('\n')}</script>
<script type="text/plain" id="data">${data.join('\n')}</script>
</body>
</html>
`;
  }
}
