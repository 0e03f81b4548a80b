/** The branches that this page has asked for: those that are being created, and those that wait until the user has time. */
import type { BranchView } from '../wire';

class NewBranches {
  /** Ids of branches that are being created. */
  awaited = $state.raw<readonly string[]>([]);
  /** A branch that is ready, but was not shown because the user was busy. */
  offered = $state.raw<Pick<BranchView, 'id'> | null>(null);

  await(id: string): void {
    this.awaited = [...this.awaited, id];
  }

  end(id: string): void {
    this.awaited = this.awaited.filter((other) => other !== id);
  }
}

export const newBranches = new NewBranches();
