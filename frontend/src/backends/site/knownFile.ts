/** Recognizes a site's file by its size and checksum. A page on plain HTTP has no `crypto.subtle` for a better one. */
import { buf } from 'crc-32';
import type { KnownFile } from './downloads';

/** `crc`: as Python's `zlib.crc32` gives it. */
export interface ListedFile {
  size: number;
  crc: number;
}

export const knownFile = ({ size, crc }: ListedFile): KnownFile => ({
  size,
  matches: (pieces) => pieces.reduce((sum, piece) => sum + piece.length, 0) === size && pieces.reduce((sum, piece) => buf(piece, sum), 0) >>> 0 === crc,
});
