/** The branch that this page shows. It is kept in the address, so that it survives a reload. */
import { PREPARED, serverUrl } from '../backends/backend';

export { PREPARED };

class CurrentBranch {
  id = $state('main');
  /** The last one that was no prepared step. */
  home = 'main';

  start(): void {
    this.id = this.home = new URLSearchParams(location.search).get('branch') ?? 'main';
  }

  /** The page opens with a lesson, so it needs no run. */
  awaitPrepared(): void {
    this.id = PREPARED;
  }

  go(branch: string): void {
    if (this.id === branch) return;
    this.id = branch;
    if (branch !== PREPARED) this.home = branch;
    const query = new URLSearchParams(location.search);
    if (branch === 'main' || branch === PREPARED) query.delete('branch');
    else query.set('branch', branch);
    const text = query.toString();
    history.replaceState(history.state, '', `${location.pathname}${text ? `?${text}` : ''}${location.hash}`);
  }

  /** The address of a path of the server's API, for this branch or another one. */
  path(path: string, branch = this.id): string {
    if (branch === 'main') return serverUrl(path);
    return serverUrl(`${path}${path.includes('?') ? '&' : '?'}branch=${encodeURIComponent(branch)}`);
  }
}

export const currentBranch = new CurrentBranch();
