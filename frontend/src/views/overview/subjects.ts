import { CLIENT, ROLES } from './layout/plane';

/** What a scene is about: its marks, and the roles that they stand for. Without marks, everything is. */
export class Subjects {
  private readonly roles = new Set<string>();

  constructor(readonly marks: readonly string[]) {
    for (const [, kind, host, name = ''] of marks.map((mark) => /^(\w+):([^/]+)(?:\/(.+))?$/.exec(mark) ?? [])) {
      if (kind === 'host') this.roles.add(`${host}/kubelet`);
      if (kind === 'component')
        this.roles.add(name === CLIENT || ROLES.some((role) => role === name) ? name : `${host}/${name}`);
    }
    if (this.roles.size > 0) this.roles.add('kube-apiserver');
  }

  get all(): boolean {
    return this.marks.length === 0;
  }

  hasRole(role: string): boolean {
    return this.all || this.roles.has(role);
  }

  has(mark: string): boolean {
    return this.all || this.marks.includes(mark);
  }
}
