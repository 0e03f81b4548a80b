/** Tells the class's server about the attempts in this browser. It does one thing at a time, so that no report of an
 * earlier attempt can overtake a move. */
import type { AttemptReportInput, ErrorDetail } from '../../../wire';
import { kept } from './kept';
import { posting, type Sent } from '../../backend';

const ELSEWHERE = 409;
/** Without an action only the cluster's clock has changed. */
const IDLE_MS = 30_000;

export class Reporter {
  /** The last report has not arrived: the server's refusal, or no answer. */
  problem = $state.raw<ErrorDetail | 'lost' | null>(null);
  /** Called before an attempt is deleted here because it continues elsewhere. */
  onElsewhere: (exercise: string) => void = () => {};
  private readonly sent = new Map<string, { version: string; ms: number }>();
  /** The exercises that the server does not know to be here yet. */
  private readonly taken = new Set<string>();
  private last: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly askWorker: (path: string, request: Sent) => Promise<Response>,
    private readonly isLive: () => boolean,
  ) {}

  /** Sends what has changed. Rejects if the server does not have it all. `resting`: also of the attempts that no longer run. */
  send(resting = false): Promise<void> {
    return this.inTurn(async () => ((await this.sendChanges('', resting)).length > 0 ? this.refuse() : undefined));
  }

  /** `open` brings the attempt into the worker. */
  takeOver(exercise: string, open: () => Promise<Response>): Promise<Response> {
    return this.inTurn(async () => {
      await this.sendChanges();
      const answer = await open();
      if (answer.ok) this.taken.add(exercise);
      if (answer.ok) this.sent.delete(exercise);
      await this.sendChanges();
      return answer;
    });
  }

  /** `open` continues the attempt on the server. */
  handOver(exercise: string, open: () => Promise<Response>): Promise<Response> {
    return this.inTurn(async () => {
      if ((await this.sendChanges(exercise)).includes(exercise)) this.refuse();
      const answer = await open();
      if (answer.ok && exercise && this.isLive()) await this.drop(exercise);
      return answer;
    });
  }

  private refuse(): never {
    throw new Error('the server does not have the last actions', { cause: this.problem });
  }

  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.last.then(work);
    this.last = done.catch(() => undefined);
    return done;
  }

  /** Returns the exercises whose reports have not arrived. `also`: one that is sent even if only its clock has changed. */
  private async sendChanges(also = '', resting = false): Promise<string[]> {
    const versions = this.isLive() ? await this.fromWorker<Record<string, string>>(`/api/own/attempts${resting ? '?resting=true' : ''}`) : {};
    const unsent: string[] = [];
    for (const [exercise, version] of Object.entries(versions)) {
      const sent = this.sent.get(exercise);
      if (sent?.version === version && Date.now() - sent.ms < IDLE_MS && exercise !== also) continue;
      await this.sendOne(exercise, version).catch(({ cause }: Error) => {
        this.problem = (cause as ErrorDetail | undefined) ?? 'lost';
        unsent.push(exercise);
      });
    }
    if (unsent.length === 0) this.problem = null;
    return unsent;
  }

  private async sendOne(exercise: string, version: string): Promise<void> {
    const report = await this.fromWorker<AttemptReportInput>(`/api/own/report?exercise=${encodeURIComponent(exercise)}`);
    const answer = await fetch('./api/browser/report', posting({ holder: kept().holder, takes: this.taken.has(exercise), report }));
    if (answer.status === ELSEWHERE) {
      this.onElsewhere(exercise);
      return this.drop(exercise);
    }
    await check(answer);
    this.taken.delete(exercise);
    this.sent.set(exercise, { version, ms: Date.now() });
  }

  private async drop(exercise: string): Promise<void> {
    this.taken.delete(exercise);
    this.sent.delete(exercise);
    await this.askWorker('/api/own/drop', posting({ action: 'open', exercise }));
  }

  private async fromWorker<T>(path: string): Promise<T> {
    return (await check(await this.askWorker(path, {}))).json() as Promise<T>;
  }
}

async function check(answer: Response): Promise<Response> {
  if (answer.ok) return answer;
  const refusal = (await answer.json().catch(() => null)) as { error?: ErrorDetail } | null;
  throw new Error(`HTTP ${answer.status}`, { cause: refusal?.error });
}
