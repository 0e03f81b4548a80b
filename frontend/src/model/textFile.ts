/** Reads the text of a file as people save it: UTF-8, or UTF-16 or CP949 as Windows does; else undefined. Python has the same rule in `encoding/text.py`.
 * `orWestern`: any other file is taken for Windows-1252, so the person must get to see the text. */
export async function readTextFile(file: Blob, { orWestern = false } = {}): Promise<string | undefined> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = encodingOf(bytes);
  const text = decoded(bytes, encoding) ?? (encoding === 'utf-8' && looksKorean(bytes) ? decoded(bytes, CP949) : undefined);
  return text ?? (orWestern && !bytes.includes(0) ? decoded(bytes, 'windows-1252') : undefined);
}

const CP949 = 'euc-kr'; // its name in browsers

/** A Western text can be valid CP949 too, but its characters are then rare syllables, with a byte below A1. */
function looksKorean(bytes: Uint8Array): boolean {
  let common = 0;
  for (let at = 0; at < bytes.length - 1; at++) {
    if (bytes[at]! >= 0x80) common += Math.min(bytes[at]!, bytes[++at]!) >= 0xa1 ? 1 : -1;
  }
  return common > 0;
}

function decoded(bytes: Uint8Array, encoding: string): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** By the byte-order mark, or by the zero byte that UTF-16 adds to an ASCII character. */
function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || second === 0) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || first === 0) return 'utf-16be';
  return 'utf-8';
}
