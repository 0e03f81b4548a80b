/** Reads a text file from another site, or from the person's disk, up to a size. */
import { readTextFile } from '../../../model/textFile';

/** A command in the terminal waits for the file at `url`. `sources`: the addresses to ask, in turn. */
export interface Wanted {
  type: 'download';
  id: number;
  url: string;
  sources: string[];
  most_bytes: number;
}

/** `status`: of a server that has answered with an error. */
export interface Failure {
  problem: 'refused' | 'status' | 'tooLarge' | 'binary';
  status?: number;
}
export type Outcome = { text: string } | Failure;

const LONGEST_MS = 30_000;

export async function textOf(file: Blob, mostBytes: number): Promise<Outcome> {
  if (file.size > mostBytes) return { problem: 'tooLarge' };
  const text = await readTextFile(file);
  if (text === undefined || text.includes('\0')) return { problem: 'binary' };
  return new Blob([text]).size > mostBytes ? { problem: 'tooLarge' } : { text };
}

/** Sends no cookies, and not the page's address. */
export async function fetched(source: string, mostBytes: number, stop: AbortSignal): Promise<Outcome> {
  try {
    const signal = AbortSignal.any([stop, AbortSignal.timeout(LONGEST_MS)]);
    const response = await fetch(source, {
      credentials: 'omit',
      referrerPolicy: 'no-referrer',
      cache: 'no-cache',
      signal,
    });
    if (!response.ok) return { problem: 'status', status: response.status };
    const [reader, pieces] = [response.body?.getReader(), [] as BlobPart[]];
    for (let size = 0, piece = await reader?.read(); piece?.value; piece = await reader?.read()) {
      pieces.push(piece.value);
      size += piece.value.length;
      if (size > mostBytes) await reader?.cancel();
    }
    return await textOf(new Blob(pieces), mostBytes);
  } catch {
    return { problem: 'refused' };
  }
}
