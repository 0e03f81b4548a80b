/**
 * The data of a saved file: blocks of JSON, each compressed and written as a line of base64.
 *
 * Snapshots, objects and texts repeat far beyond the 32 KiB that deflate remembers. So each list, object and long text is written
 * once, and gets the next number; a negative number refers to it later. A list is [0, …items], a negative number [1, its
 * opposite], and an object [its keys, …values].
 */

type Packed = null | boolean | number | string | Packed[];

const [LIST, NEGATIVE] = [0, 1];
const LONG_TEXT = 20;

export function base64(bytes: Uint8Array): string {
  let text = '';
  for (let at = 0; at < bytes.length; at += 8192) text += String.fromCharCode(...bytes.subarray(at, at + 8192));
  return btoa(text);
}

export const bytesOf = (text: string): Uint8Array<ArrayBuffer> => Uint8Array.from(atob(text), (character) => character.charCodeAt(0));

export async function compress(text: string): Promise<string> {
  const packed = new Response(text).body!.pipeThrough(new CompressionStream('deflate'));
  return base64(new Uint8Array(await new Response(packed).arrayBuffer()));
}

/** It uses nothing around it, because a saved file begins with its source. */
export function decompress(line: string): Promise<string> {
  const text = atob(line);
  const bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at += 1) bytes[at] = text.charCodeAt(at);
  return new Response(new Response(bytes).body!.pipeThrough(new DecompressionStream('deflate'))).text();
}

export class Packer {
  readonly lines: string[] = [];
  bytes = 0;
  /** Those beyond ASCII, to choose the fonts. */
  readonly characters = new Set<string>();
  private readonly numbers = new Map<string, number>();
  private added: string[] = [];
  private adding = Promise.resolve(0);

  /** Adds a block if it takes at most `room` bytes. Returns how many it took; 0: it was left out. */
  add(block: unknown, room = Infinity): Promise<number> {
    const work = async () => {
      this.added = [];
      const text = JSON.stringify(this.pack(block)[0]);
      const line = await compress(text);
      if (line.length >= room) {
        for (const key of this.added) this.numbers.delete(key);
        return 0;
      }
      for (const character of text.replace(/[ -~]+/g, '')) this.characters.add(character);
      this.lines.push(line);
      this.bytes += line.length + 1;
      return line.length + 1;
    };
    return (this.adding = this.adding.then(work));
  }

  /** What is written here, and what would be written the next time. */
  private pack(value: unknown): [Packed, Packed] {
    if (typeof value === 'string' && value.length >= LONG_TEXT) return this.once(`"${value}`, value);
    if (typeof value !== 'object' || value === null) {
      const plain = typeof value === 'number' && value < 0 ? [NEGATIVE, -value] : ((value ?? null) as Packed);
      return [plain, plain];
    }
    const parts = (Array.isArray(value) ? [LIST, ...value] : [Object.keys(value), ...Object.values(value)]).map((part) => this.pack(part));
    return this.once(JSON.stringify(parts.map(([, again]) => again)), parts.map(([now]) => now));
  }

  private once(key: string, whole: Packed): [Packed, Packed] {
    const known = this.numbers.get(key);
    if (known) return [known, known];
    this.numbers.set(key, -1 - this.numbers.size);
    this.added.push(key);
    return [whole, -this.numbers.size];
  }
}

/** The blocks. Equal parts are one object, so nothing may change them. */
export async function unpack(lines: readonly string[]): Promise<unknown[]> {
  const known: unknown[] = [];
  function read(packed: Packed): unknown {
    if (typeof packed === 'number' && packed < 0) return known[-1 - packed];
    if (typeof packed === 'string' && packed.length >= LONG_TEXT) known.push(packed);
    if (!Array.isArray(packed)) return packed;
    if (packed[0] === NEGATIVE) return -(packed[1] as number);
    const [keys, ...values] = packed.map(read);
    known.push(keys === LIST ? values : Object.fromEntries((keys as string[]).map((key, at) => [key, values[at]])));
    return known.at(-1);
  }
  return (await Promise.all(lines.map(decompress))).map((text) => read(JSON.parse(text) as Packed));
}
