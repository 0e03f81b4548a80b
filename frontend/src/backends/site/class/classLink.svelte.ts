/** In a class with `--in-browser` the page has two servers: the class's, and one in its worker for the student's own
 * clusters. This sends each request to the right one, and moves runs to where the student wants them. */
import { type Backend, posting, scopeOf, type Sent, server } from '../../backend';
import { storedStudent } from '../../../model/browserData';
import type { PageSocket } from '../../../model/socket';
import type { AccessView, BranchView, BrowserBranch, BrowserTask, ExerciseRequest, HandInReply } from '../../../wire';
import { SiteLink } from '../link.svelte';
import { isWeak, noteWeak, takeCrash, watchWorker } from './device';
import { keep, kept } from './kept';
import { Reporter } from './reporter.svelte';

const LIST_WAITS_MS = 1000;

export class ClassLink implements Backend {
  readonly keepsLesson = true;
  readonly isLive = true;
  /** Null until it is needed. */
  own = $state.raw<SiteLink | null>(null);
  /** Where the student's next exercise or branch will run. */
  usesServer = $state(kept().usesServer ?? isWeak());
  /** What has shown that this device is too weak. */
  weakness = $state<'slow' | 'crashed' | null>(null);
  /** How many new clusters the student waits for. */
  awaited = $state(0);
  readonly reporter = new Reporter((path, request) => this.own!.fetch(path, request), () => this.own?.state.phase === 'live');

  /** `files`: the address of the worker's files. */
  constructor(private readonly files: string) {
    if (takeCrash()) this.giveUp('crashed');
  }

  choose(usesServer: boolean): void {
    this.usesServer = usesServer;
    keep({ usesServer });
    if (usesServer && (this.awaited > 0 || this.own?.state.phase !== 'live' || this.own.missing || this.own.isBlocked)) this.own?.stop();
  }

  /** The server in the worker; it starts now if it does not run. */
  start(): SiteLink {
    if (this.own && !this.own.hasEnded) return this.own;
    this.own = new SiteLink(this.files, { student: person().then(ownerOfClusters) });
    this.own.wake();
    // A student who has asked for the browser, or for a branch that only it has, may wait longer.
    watchWorker(this.own, () => !this.usesServer && kept().usesServer === undefined && this.giveUp('slow'));
    return this.own;
  }

  async fetch(address: string, request: Sent): Promise<Response> {
    const { pathname: path, searchParams } = new URL(address, 'http://localhost');
    const onServer = () => server.fetch(address, request);
    const inBrowser = () => this.current().fetch(address, request);
    const asked = request.method === 'POST' ? path : '';
    if (asked === '/api/exercise') {
      const { action, exercise = '', exam } = JSON.parse(request.body!) as ExerciseRequest;
      const isHere = (action === 'open' || action === 'prepare') && !exam && (await this.isWanted());
      if (action === 'prepare') return isHere ? (this.start(), new Response('{"branch": ""}')) : onServer();
      if (action === 'open') return (isHere && (await this.unlessEnded(this.take(exercise)))) || this.reporter.handOver(exam ? '' : exercise, onServer);
      if (action === 'begin-exam' || action === 'end-exam') return onServer();
    }
    if (asked === '/api/branch') return this.runsHere((JSON.parse(request.body!) as { id: string }).id) ? inBrowser() : onServer();
    if (asked === '/api/open') return ((await this.isWanted()) && (await this.unlessEnded(this.start().fetch(address, request)))) || onServer();
    if (asked === '/api/exercises/hand-in') await this.reporter.send();
    if (path === '/api/exercises') await Promise.race([this.reporter.send().catch(() => undefined), new Promise((resolve) => setTimeout(resolve, LIST_WAITS_MS))]);
    if (this.runsHere(searchParams.get('branch') ?? '')) return ['class', 'fixed'].includes(scopeOf(address, request)) ? onServer() : inBrowser();
    const isCopy = (asked === '/api/access/branch' || asked === '/api/fork') && (await this.isWanted());
    if (asked === '/api/fork') searchParams.set('fork', 'true');
    return (isCopy && (await this.unlessEnded(this.copy(searchParams, request)))) || onServer();
  }

  socket(address: string, branch: string): PageSocket {
    return this.runsHere(branch) ? this.current().socket(address, false) : server.socket(address, branch);
  }

  /** The clusters that this browser keeps, even if its worker does not run. */
  get branches(): readonly BranchView[] {
    return kept().branches ?? [];
  }

  /** Whether this browser has run a cluster for the student, so that it may hold attempts. */
  get wasUsed(): boolean {
    return kept().branches !== undefined;
  }

  /** Sends every attempt, including those of an earlier visit. Rejects if the server does not have them all. */
  async sendAll(): Promise<void> {
    if (!this.wasUsed) return;
    await this.ownText('/healthz', {});
    await this.reporter.send(true);
  }

  /** The attempts in this browser as a hand-in, which needs no server. */
  async handIn(name: string): Promise<string> {
    return (JSON.parse(await this.ownText('/api/exercises/hand-in', posting({ name }))) as HandInReply).text;
  }

  runFile(branch: string): Promise<string> {
    return this.ownText(`/api/run/file?secrets=include&branch=${encodeURIComponent(branch)}`, {});
  }

  private async ownText(address: string, request: Sent): Promise<string> {
    const answer = await this.start().fetch(address, request);
    if (!answer.ok) throw new Error(((await answer.json()) as { error: { message: string } }).error.message);
    return answer.text();
  }

  /** By its id (`orrery.site.browser.student`). */
  runsHere(branch: string): boolean {
    return branch.startsWith('own-');
  }

  private giveUp(weakness: NonNullable<ClassLink['weakness']>): void {
    [this.weakness, this.usesServer] = [weakness, true];
    keep({ usesServer: undefined });
    noteWeak();
    this.own?.stop();
  }

  /** Only the student's own wish takes the clusters back from another tab. */
  private current(): SiteLink {
    return this.own?.state.phase === 'elsewhere' ? this.own : this.start();
  }

  private async isWanted(): Promise<boolean> {
    const known = this.usesServer ? null : await person();
    return known !== null && known.role !== 'presenter' && !known.is_in_exam;
  }

  /** Null if the worker has failed or was stopped meanwhile: then the server takes the request. */
  private unlessEnded(answer: Promise<Response | null>): Promise<Response | null> {
    this.awaited += 1;
    return answer.catch((error: unknown) => (this.own?.state.phase === 'failed' ? null : Promise.reject(error))).finally(() => (this.awaited -= 1));
  }

  private async take(exercise: string): Promise<Response> {
    const own = this.start();
    await own.fetch('/healthz', {}); // the attempt may go on elsewhere while the worker starts
    return this.reporter.takeOver(exercise, async () => {
      const task = await fetch('./api/browser/task', posting({ exercise, holder: kept().holder }));
      return task.ok ? own.fetch('/api/own/take', posting((await task.json()) as BrowserTask)) : task;
    });
  }

  /** A branch in the browser from one on the server. Null if only a server can play it. */
  private async copy(query: URLSearchParams, request: Sent): Promise<Response | null> {
    const answer = await fetch(`./api/browser/branch?${query.toString()}`, request);
    if (!answer.ok) return answer;
    const { text } = (await answer.json()) as BrowserBranch;
    return text ? this.start().fetch('/api/open', posting({ text })) : null;
  }
}

/** A student who was signed out by the server keeps their clusters until they are back or remove them. */
function ownerOfClusters({ person, student_id }: AccessView): string {
  const earlier = kept().student;
  if (earlier && !student_id && storedStudent()) return earlier;
  if (earlier !== person) keep({ student: person, branches: undefined });
  return person;
}

async function person(): Promise<AccessView> {
  const answer = await fetch('./api/access');
  if (!answer.ok) throw new Error(`/api/access: HTTP ${answer.status}`);
  return (await answer.json()) as AccessView;
}
