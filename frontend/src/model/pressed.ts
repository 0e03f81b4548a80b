/**
 * Finds out which key was pressed, for any keyboard layout.
 *
 * With a Korean layout `event.key` is "ㅠ" where B is printed, and "Process" while an input method composes. The letter
 * is then taken from the position of the key (`event.code`). Layouts with Latin letters use the typed letter.
 */
export interface Press {
  key: string;
  code?: string;
  shiftKey?: boolean;
}

const SIGNS: Record<string, readonly [string, string]> = {
  BracketLeft: ['[', '{'],
  BracketRight: [']', '}'],
  Backquote: ['`', '~'],
  Comma: [',', '<'],
  Period: ['.', '>'],
  Slash: ['/', '?'],
  Minus: ['-', '_'],
  Equal: ['=', '+'],
};

/** A letter in lower case, a sign, or the name of a key such as "PageDown". */
export function pressed({ key, code = '', shiftKey = false }: Press): string {
  if (/^[!-~ ]$/.test(key)) return key.toLowerCase();
  const [, letter, digit] = /^(?:Key([A-Z])|Digit(\d))$/.exec(code) ?? [];
  if (letter) return letter.toLowerCase();
  if (digit && !shiftKey) return digit;
  const sign = SIGNS[code]?.[shiftKey ? 1 : 0];
  // Korean keyboards have "₩" on the key of "`".
  if (sign && (key.length === 1 || key === 'Process')) return sign;
  return key;
}

/** The number of a digit key, plus ten with Shift. Null: not a digit. */
export function numberOf({ key, code = '', shiftKey = false }: Press): number | null {
  if (/^\d$/.test(key)) return Number(key);
  const digit = /^Digit(\d)$/.exec(code)?.[1];
  return digit === undefined ? null : Number(digit) + (shiftKey ? 10 : 0);
}

/** vi and nano get every key, also those of a clicker. */
export function isInFileEditor({ target }: KeyboardEvent): boolean {
  return Boolean((target as Element | null)?.closest?.('.file-editor'));
}
