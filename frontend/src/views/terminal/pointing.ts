/** Names in the terminal's text that stand for something in the picture. Pointing at one marks that thing. */
import type { ILink, ILinkProvider, Terminal } from '@xterm/xterm';
import { store } from '../../state/store.svelte';
import { width } from './cells';
import { type Named, namesIn } from './names';

const AGAIN_MS = 300;
let timer: ReturnType<typeof setInterval> | undefined;

function known(): Named[] {
  return [
    ...[...store.table('pod').values()].flatMap(({ name, ip, uid }) =>
      [name, ip ?? ''].map((each) => ({ name: each, kind: 'Pod', address: `pod:${uid}` })),
    ),
    ...[...store.table('host').values()].map(({ name }) => ({ name, kind: 'Node', address: `host:${name}` })),
    ...[...store.table('object').values()].map(({ name, kind, id }) => ({ name, kind, address: `object:${id}` })),
  ];
}

/** Pictures draw their things anew, so the marks are renewed. */
function point(addresses: readonly string[]): void {
  const selector = addresses
    .flatMap((address) => {
      const [, kind, id = ''] = /^(pod|host):(.*)$/.exec(address) ?? [];
      return [`[data-thing="${CSS.escape(address)}"]`, ...(kind ? [`[data-${kind}="${CSS.escape(id)}"]`] : [])];
    })
    .join();
  const mark = () => {
    for (const element of document.querySelectorAll('[data-pointed]'))
      if (!selector || !element.matches(selector)) element.removeAttribute('data-pointed');
    if (selector)
      for (const element of document.querySelectorAll(selector)) element.toggleAttribute('data-pointed', true);
  };
  clearInterval(timer);
  if (selector) timer = setInterval(mark, AGAIN_MS);
  mark();
  document.querySelector('.figure [data-pointed]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
}

export const stopPointing = (): void => point([]);

/** `take` gets a name that was clicked. */
export function pointer(term: Terminal, take: (name: string) => void): ILinkProvider {
  return {
    provideLinks(y, answer) {
      const text = term.buffer.active.getLine(y - 1)?.translateToString(true) ?? '';
      answer(
        namesIn(text, known()).map(({ at, name, addresses }): ILink => {
          const x = width(text.slice(0, at)) + 1;
          return {
            text: name,
            range: { start: { x, y }, end: { x: x + name.length - 1, y } },
            hover: () => point(addresses),
            leave: stopPointing,
            activate: () => take(name),
          };
        }),
      );
    },
  };
}
