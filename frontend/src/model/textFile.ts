/** Reads the text of a file as people save it: UTF-8, or UTF-16 as Windows does. Undefined if it is neither, nor in the encoding `otherwise`. */
export async function readTextFile(file: Blob, otherwise?: string): Promise<string | undefined> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  return decoded(bytes, encodingOf(bytes)) ?? (otherwise && decoded(bytes, otherwise));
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
