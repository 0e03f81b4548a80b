/** How long it takes to read a sentence, in milliseconds of real time. */
const LOOK_MS = 700;
/** A Korean syllable holds as much as two or three Latin letters. */
const SYLLABLE_MS = 95;
const LETTER_MS = 42;

export function readingMs(text: string): number {
  const syllables = text.match(/[\uac00-\ud7a3]/g)?.length ?? 0;
  return LOOK_MS + SYLLABLE_MS * syllables + LETTER_MS * (text.length - syllables);
}
