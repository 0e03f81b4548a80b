/** The terminals of this page. They keep running while another view is open. */
import { Shell } from './shell.svelte';

const MOST = 6;

class Shells {
  list = $state.raw<readonly Shell[]>([]);
  current = $state.raw<Shell | null>(null);
  private count = 0;

  get full(): boolean {
    return this.list.length >= MOST;
  }

  /** The current terminal; creates the first one if needed. */
  ensure(): Shell {
    return this.current ?? this.add();
  }

  /** A terminal without a running command: the current one, another, or a new one. */
  free(): Shell {
    const idle = (shell: Shell | null) => shell !== null && (shell.kind === 'ready' || shell.kind === 'connecting');
    const found = idle(this.current) ? this.current : this.list.find(idle);
    if (found) this.choose(found);
    return found ?? (this.full ? this.ensure() : this.add());
  }

  add(): Shell {
    this.count += 1;
    const shell = new Shell(this.count, this.list.length === 0);
    this.list = [...this.list, shell];
    this.current = shell;
    return shell;
  }

  choose(shell: Shell): void {
    this.current = shell;
  }

  close(shell: Shell): void {
    const place = this.list.indexOf(shell);
    this.list = this.list.filter((one) => one !== shell);
    shell.dispose();
    if (this.current === shell) this.current = this.list[Math.max(0, place - 1)] ?? null;
    this.ensure();
  }
}

export const shells = new Shells();
addEventListener('pagehide', () => shells.current?.keepOutput());
