/** The branch that this page shows. It is kept in the address, so that it survives a reload. */
import { PREPARED, serverUrl } from '../backends/backend';

export { PREPARED };

class CurrentBranch {
  id = $state('main');
  /** The last one that was no prepared step. */
  home = 'main';
  private search = '';

  start(): void {
    this.id = this.home = new URLSearchParams(location.search).get('branch') ?? 'main';
    this.search = location.search;
    addEventListener('popstate', () => this.keepInAddress());
  }

  /** Back and Forward change the view, but not the branch. If the query differs too, the browser reports no new hash. */
  private keepInAddress(): void {
    if (location.search === this.search) return;
    this.write();
    setTimeout(() => dispatchEvent(new HashChangeEvent('hashchange')));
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
    this.search = text && `?${text}`;
    this.write();
  }

  private write(): void {
    history.replaceState(history.state, '', `${location.pathname}${this.search}${location.hash}`);
  }

  /** The address of a path of the server's API, for this branch or another one. */
  path(path: string, branch = this.id): string {
    if (branch === 'main') return serverUrl(path);
    return serverUrl(`${path}${path.includes('?') ? '&' : '?'}branch=${encodeURIComponent(branch)}`);
  }
}

export const currentBranch = new CurrentBranch();
