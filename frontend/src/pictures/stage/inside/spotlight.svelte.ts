/** The request and the step of an API server's pipeline that a scene or the atlas points to. */
class Spotlight {
  /** The request's event. */
  request = $state<number | null>(null);
  step = $state('');
  /** The API server that the atlas has opened. */
  private visited = '';

  /** Takes a scene's marks, such as "request:17" and "step:TLS". */
  point(marks: readonly string[]): void {
    const value = (kind: string) => marks.find((mark) => mark.startsWith(`${kind}:`))?.slice(kind.length + 1) ?? '';
    this.request = Number(value('request')) || null;
    this.step = value('step');
    this.visited = '';
  }

  /** Points to a step until this API server is closed. */
  visit(server: string, step: string): void {
    [this.request, this.step, this.visited] = [null, step, server];
  }

  closed(server: string): void {
    if (server === this.visited) this.point([]);
  }
}

export const spotlight = new Spotlight();
