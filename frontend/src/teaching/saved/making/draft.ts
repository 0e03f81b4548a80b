/** A file that is being made: its data so far, the room that is left, and what was left out. */
import { posting } from '../../../backends/backend';
import type { Entry } from '../../../player/answers';
import { serverFile } from '../../../state/api';
import { currentBranch } from '../../../state/currentBranch.svelte';
import type { Detail, Omissions } from '../contents';
import { base64, Packer } from '../packing';
import { PageParts } from './page';

const MB = 1_000_000;
/** For the fonts of characters in the last answers. */
const RESERVED_BYTES = 100_000;

/** 5 MB for each ten minutes, but at least 5 and at most 20. */
export const limitOf = (minutes: number): number => Math.round(Math.min(20, Math.max(5, minutes / 2))) * MB;

export interface Made {
  name: string;
  html: string;
  omissions: Omissions;
}

export interface Making {
  signal: AbortSignal;
  /** `share`: from 0 to 1. */
  progress(share: number): void;
}

export class Draft {
  readonly omissions: Omissions;
  private readonly packer = new Packer();
  /** A line for each file of a prepared step: its path, and its gzip in base64. */
  private readonly prepared: string[] = [];

  private constructor(
    private readonly page: PageParts,
    private readonly signal: AbortSignal,
    limitBytes: number,
  ) {
    this.omissions = { limitBytes, beforeNs: 0, details: {} };
  }

  static async begin(signal: AbortSignal, minutes: number): Promise<Draft> {
    const draft = new Draft(await PageParts.load(), signal, limitOf(minutes));
    await draft.add([['/contents/licences', 200, draft.page.licences]]);
    return draft;
  }

  get room(): number {
    return this.omissions.limitBytes - RESERVED_BYTES - this.page.bytes - this.packer.bytes - this.prepared.reduce((sum, line) => sum + line.length + 1, 0);
  }

  /** Asks the server, unless the making was cancelled. */
  async ask<T>(path: string, branch: string, body?: unknown): Promise<T> {
    return JSON.parse(await this.text(path, branch, body)) as T;
  }

  async text(path: string, branch: string, body?: unknown): Promise<string> {
    this.signal.throwIfAborted();
    return (await serverFile(currentBranch.path(`/api${path}`, branch), body === undefined ? {} : posting(body))).text();
  }

  /** Adds the answers to requests that need no run. */
  async copy(...paths: string[]): Promise<void> {
    await this.add(await Promise.all(paths.map(async (path): Promise<Entry> => [path, 200, await this.ask(path, 'main')])));
  }

  /** Returns the bytes that they take; 0: they do not fit in `room`. */
  async add(entries: readonly Entry[], room = Infinity): Promise<number> {
    const bytes = await this.packer.add(entries, room);
    await this.page.cover(this.packer.characters, this.room + RESERVED_BYTES / 2);
    return bytes;
  }

  /** Adds a file of a prepared step as it is, if it fits in `room`. `path`: "KEY/NAME". */
  async addPrepared(path: string, room: number): Promise<boolean> {
    this.signal.throwIfAborted();
    const file = await (await serverFile(`./api/prepared/${path}`)).blob();
    const line = `${path} ${base64(new Uint8Array(await file.arrayBuffer()))}`;
    if (line.length >= room) return false;
    this.prepared.push(line);
    const text = await new Response(file.stream().pipeThrough(new DecompressionStream('gzip'))).text();
    await this.page.cover(new Set(text.replace(/[ -~]+/g, '')), room - line.length);
    return true;
  }

  count(detail: Detail, wanted: number, missing: number): void {
    const known = (this.omissions.details[detail] ??= { wanted: 0, missing: 0 });
    known.wanted += wanted;
    known.missing += missing;
  }

  async finish(kind: 'run' | 'lesson', name: string, title: string): Promise<Made> {
    const { omissions } = this;
    await this.add([['/contents/omissions', 200, omissions]]);
    this.signal.throwIfAborted();
    return { name: `${name}.html`, html: this.page.html(kind, title, this.packer.lines, this.prepared), omissions };
  }
}
