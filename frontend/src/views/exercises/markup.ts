/** The markup of an exercise's texts: backticks mark code, and blank lines separate paragraphs. */

export interface Span {
  text: string;
  isCode: boolean;
}

/** A backtick without a partner is text. */
export function spansOf(text: string): Span[] {
  return text
    .split(/`([^`]+)`/)
    .map((part, index) => ({ text: part, isCode: index % 2 === 1 }))
    .filter((span) => span.text !== '');
}

export const paragraphsOf = (text: string): string[] => text.split(/\n\s*\n/).map((paragraph) => paragraph.trim()).filter(Boolean);

export const plain = (text: string): string => spansOf(text).map((span) => span.text).join('');
