/** The server's definitions of faults and repairs: their texts, their arguments, and which repair undoes which fault. */
import { api } from './api';
import type { FaultArgument, FaultDefinition } from '../wire';

const RETRY_MS = 2000;

class Definitions {
  private all = $state.raw<ReadonlyMap<string, FaultDefinition>>(new Map());
  private readonly waiting: (() => void)[] = [];

  /** Fetches the definitions, and retries until the server answers. */
  async load(): Promise<void> {
    try {
      this.set(await api.faults());
    } catch {
      setTimeout(() => void this.load(), RETRY_MS);
    }
  }

  set(definitions: readonly FaultDefinition[]): void {
    this.all = new Map(definitions.map((definition) => [definition.name, definition]));
    for (const resolve of this.waiting.splice(0)) resolve();
  }

  /** On a site they arrive only when its cluster has started. */
  async arrived(): Promise<void> {
    if (this.all.size === 0) await new Promise<void>((resolve) => this.waiting.push(resolve));
  }

  get(name: string): FaultDefinition | undefined {
    return this.all.get(name);
  }

  /** The faults, without repairs, that apply to these kinds of targets. */
  faultsOf(targets: readonly FaultDefinition['target'][]): FaultDefinition[] {
    return [...this.all.values()].filter((definition) => definition.undo !== null && targets.includes(definition.target));
  }

  repairsOf(targets: readonly FaultDefinition['target'][]): FaultDefinition[] {
    return [...this.all.values()].filter((definition) => definition.undo === null && targets.includes(definition.target));
  }
}

export const definitions = new Definitions();

/** The argument for a fault's amount, such as a delay, which the user sets with a slider. */
export const amountOf = (definition: FaultDefinition): FaultArgument | undefined => definition.arguments.find((argument) => argument.steps.length > 0);
