/** Which key presses are commands in the real nano. */
type Press = Pick<KeyboardEvent, 'key' | 'code' | 'ctrlKey' | 'altKey' | 'metaKey' | 'shiftKey'>;

/** nano's name for a press, such as ^G or M-A; "" if it types a character or belongs to the browser. On a Mac, Option types characters. */
export function nanoKeyOf({ key, code, ctrlKey, altKey, metaKey, shiftKey }: Press, isMac: boolean): string {
  if (metaKey || ctrlKey === altKey) return '';
  // With a Korean layout, only the key's place tells its letter.
  const name = /^[ -~]$/.test(key) ? key.toUpperCase().replace(' ', 'Space') : (/^Key(.)$/.exec(code)?.[1] ?? '');
  if (altKey) return name && !isMac ? `M-${name}` : '';
  return (/^[A-Z]$/.test(name) ? !shiftKey : /^([\\\]^_/67]|Space)$/.test(name)) ? `^${name}` : '';
}
