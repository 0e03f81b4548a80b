/** The screen of `watch`, which leaves the terminal's text as it was. */
import { width } from './cells';

export const LEAVE_SCREEN = '\x1b[?1049l';

/** What to write for one result: as much of its beginning as fits. */
export function screenOf(text: string, rows: number, columns: number, isFirst: boolean): string {
  const shown: string[] = [];
  let used = 0;
  for (const line of text.split('\n')) {
    used += Math.max(1, Math.ceil(width(line.replaceAll('\t', '        ')) / columns));
    if (used > rows) break;
    shown.push(line);
  }
  return `${isFirst ? '\x1b[?1049h' : ''}\x1b[H\x1b[J${shown.join('\r\n')}`;
}
