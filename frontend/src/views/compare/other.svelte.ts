/** Another branch, from its recording: its records at the instant on the screen, and its timeline. */
import { Recording } from '../../model/recording';
import { type Api, apiOf } from '../../state/api';
import type { AnyRecord, Mark } from '../../wire';

const REFRESH_MS = 1500;

export class Other {
  records = $state.raw<readonly AnyRecord[]>([]);
  marks = $state.raw<readonly Mark[]>([]);
  /** The instant of `records`. It is earlier than the one on the screen if this branch has not reached that yet. */
  ns = $state(0);
  failed = $state('');
  private readonly api: Api;
  private readonly recording: Recording;
  private busy = false;
  private readMs = 0;

  constructor(branch: string) {
    const api = (this.api = apiOf(branch));
    this.recording = new Recording({ index: api.chapters, chapter: api.chapter });
    this.recording.live.horizonNs = Infinity;
    this.recording.begin(0);
  }

  /** Loads the records at an instant, or the branch's latest ones if it has not reached that instant. */
  async look(ns: number): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    try {
      await this.read(ns);
    } catch (error) {
      this.failed = error instanceof Error ? error.message : String(error);
    }
    this.busy = false;
  }

  /** Loads the branch's latest records; none if that fails. */
  async lookAtEnd(): Promise<void> {
    const last = (await this.api.chapters().catch(() => [])).at(-1);
    if (last) await this.look(last.to_ns);
  }

  private async read(ns: number): Promise<void> {
    if (performance.now() - this.readMs > REFRESH_MS) {
      this.readMs = performance.now();
      this.marks = await this.api.marks();
      this.recording.refresh();
    }
    await this.recording.fetch(ns, true);
    const segment = this.recording.find(ns, true) ?? this.recording.last();
    if (!segment) return;
    const at = Math.min(ns, segment.toNs);
    this.records = [...segment.timeline.all(at).values()];
    this.ns = at;
    this.failed = '';
  }
}
