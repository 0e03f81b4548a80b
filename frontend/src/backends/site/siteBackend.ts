/** A static site. Its files have the lessons and scenes (`orrery.site.build.prepared`); the server in the worker answers all else. */
import { type Backend, PREPARED, scopeOf, type Sent, WITHOUT_CLASS } from '../backend';
import type { PageSocket } from '../../model/socket';
import type { SiteLink } from './link.svelte';

/** For each lesson that the site has prepared, the keys of its sections. */
type Lessons = Record<string, string[] | undefined>;

export class SiteBackend implements Backend {
  readonly keepsLesson = false;
  readonly isLive = true;
  private lessons: Promise<Lessons> | undefined;

  constructor(private readonly worker: SiteLink) {}

  async fetch(address: string, request: Sent): Promise<Response> {
    if (address === '/api/check')
      return (await import('./checking')).checkInWorker(this.worker.files, request.body ?? '');
    return (await this.fromFiles(address, request)) ?? this.worker.fetch(address, request);
  }

  socket(address: string, branch: string): PageSocket {
    if (branch !== PREPARED) this.worker.wake();
    return this.worker.socket(address, address === '/ws' && branch === 'main');
  }

  runsHere(): boolean {
    return true;
  }

  warmUp(): void {
    this.worker.wake();
  }

  private async fromFiles(address: string, request: Sent): Promise<Response | undefined> {
    const [path = '', query] = address.split('?');
    const isList =
      ['/api/lessons', '/api/courses'].includes(path) &&
      request.method !== 'POST' &&
      this.worker.state.phase !== 'live'; // people can add to them
    if (path === '/api/access') return new Response(JSON.stringify(WITHOUT_CLASS));
    if (isList || scopeOf(address, request) === 'fixed') return this.file(`${path}.json`);
    if (!/^\/api\/(lesson\/(script|prepare)|prepared\/.*)$/.test(path)) return undefined;
    const lessons: Lessons = await (this.lessons ??= this.file('/api/prepared.json')
      .then((file) => (file?.json() as Promise<Lessons>) ?? {})
      .catch(() => ({})));
    const id =
      new URLSearchParams(query).get('id') ??
      (JSON.parse(request.body ?? '{}') as { id?: string }).id ??
      Object.keys(lessons).find((each) => lessons[each]!.includes(path.split('/')[3]!));
    if (!id || !Object.hasOwn(lessons, id)) return undefined;
    if (path === '/api/lesson/prepare') return new Response('{"done": 1, "all": 1}');
    if (path === '/api/lesson/script') return this.file(`${path}/${id}.json`);
    // Without a network the worker simulates the step. It knows a section once it has told its lesson's script.
    return (await this.file(`${path}.bin`)) ?? void (await this.worker.fetch(`/api/lesson/script?id=${id}`, {}));
  }

  /** Undefined if it cannot be had. Some hosts answer with a page for a missing file. */
  private async file(path: string): Promise<Response | undefined> {
    const response = await fetch(this.worker.files + path.slice(1)).catch(() => undefined);
    return response?.ok && !response.headers.get('content-type')?.includes('html') ? response : undefined;
  }
}
