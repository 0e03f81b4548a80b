/** How the workspace is divided, and which of its areas a phone shows. */
import { keepValue, keptValue } from '../../model/kept';
import { settings } from '../../settings/settings.svelte';
import { shells } from '../terminal/shells.svelte';

export type Area = 'task' | 'terminal' | 'picture';
/** In per cent: of the width for the text, and of the height for the picture. */
export const SHARES = {
  text: { least: 20, most: 60, usual: 32 },
  picture: { least: 10, most: 80, usual: 50 },
} as const;
type Divided = keyof typeof SHARES;

const KEY = 'orrery-workspace';

function keptShare(name: Divided): number {
  const found = (keptValue(KEY) as Partial<Record<Divided, unknown>> | null)?.[name];
  return typeof found === 'number' && found >= SHARES[name].least && found <= SHARES[name].most
    ? found
    : SHARES[name].usual;
}

class Workspace {
  area = $state<Area>('task');
  shares = $state.raw({ text: keptShare('text'), picture: keptShare('picture') });

  divide(name: Divided, share: number): void {
    this.shares = { ...this.shares, [name]: share };
    keepValue(KEY, this.shares);
  }

  /** Puts a text into the terminal, without running it. */
  insert(text: string, isCommand: boolean): void {
    if (settings.phone) this.area = 'terminal';
    shells.ensure().insert(text, isCommand);
  }
}

export const workspace = new Workspace();
