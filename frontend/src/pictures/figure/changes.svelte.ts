/** Marks the boxes that differ from the previous step of a scene. */
import { untrack } from 'svelte';
import { settings } from '../../settings/settings.svelte';
import type { Box } from '../../wire';

/** Without `words` after a change of language, which changes the words of the boxes that the page makes. */
const lookOf = ({ id, title, state, tone, lines, chips, missing }: Box, words: boolean): string =>
  JSON.stringify([id, tone, chips.map((chip) => chip.tone), missing, words && [title, state, lines.map(({ text }) => text)]]);

class Changes {
  /** The boxes on the screen. */
  private readonly shown = new Set<Box>();
  private before = $state.raw<readonly Box[]>([]);
  private language = $state('');
  private readonly words = $derived(this.language === settings.language);
  private readonly looks = $derived(new Set(this.before.map((box) => lookOf(box, this.words))));

  /** A step begins. Without `samePicture` nothing is marked. */
  step(samePicture: boolean): void {
    this.language = untrack(() => settings.language);
    this.before = samePicture ? [...this.shown] : [];
  }

  /** Call it while the component of a box is made. It keeps the box as last drawn: a step begins before the page draws it. */
  follow(box: () => Box): void {
    $effect(() => {
      const drawn = box();
      this.shown.add(drawn);
      return () => this.shown.delete(drawn);
    });
  }

  has(box: Box): boolean {
    return this.looks.size > 0 && !box.faint && !this.looks.has(lookOf(box, this.words));
  }
}

export const changes = new Changes();
