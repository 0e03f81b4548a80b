/** Turns a person's file into text. The page decodes UTF-8 itself, and leaves other files to the backend. */

/** Gives the text of a file that is not UTF-8, or undefined if it has none. */
type Decoder = (file: Blob) => Promise<string | undefined>;

let decodeOther: Decoder = async () => undefined;

/** Names who decodes the files that are not UTF-8. */
export function decodeOthersWith(decoder: Decoder): void {
  decodeOther = decoder;
}

/** Returns the text of a file, or undefined if it cannot be read as text. */
export async function readTextFile(file: Blob): Promise<string | undefined> {
  return utf8(new Uint8Array(await file.arrayBuffer())) ?? decodeOther(file);
}

function utf8(bytes: Uint8Array): string | undefined {
  if (bytes.includes(0)) return undefined; // UTF-16 and binary files can be valid UTF-8 too
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}
