/** The text of `less`, and the search in it. */

const MOST_LETTERS = 1_000_000;
const MOST_MATCHES = 2000;

export class Paging {
  text = $state('');
  isCut = $state(false);
  query = $state('');
  /** The number of the match that is shown. */
  at = $state(0);
  /** The text in pieces; every second one is a match. Like `less -i`, a search in lower case ignores the case. */
  readonly pieces = $derived.by(() => {
    const { text, query } = this;
    if (!query) return [text];
    const pattern = new RegExp(
      query.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'),
      query === query.toLowerCase() ? 'gi' : 'g',
    );
    const pieces: string[] = [];
    let from = 0;
    for (const { 0: found, index } of text.matchAll(pattern)) {
      if (pieces.length >= 2 * MOST_MATCHES) break;
      pieces.push(text.slice(from, index), found);
      from = index + found.length;
    }
    return [...pieces, text.slice(from)];
  });
  readonly count = $derived((this.pieces.length - 1) / 2);

  constructor(readonly quit: () => void) {}

  add(more: string): void {
    const whole = this.text + more.replace(/\x1b\[[0-9;]*[A-Za-z]/g, ''); // eslint-disable-line no-control-regex
    this.isCut ||= whole.length > MOST_LETTERS;
    this.text = whole.slice(0, MOST_LETTERS);
  }

  next(by: 1 | -1): void {
    if (this.count > 0) this.at = (this.at + by + this.count) % this.count;
  }
}
