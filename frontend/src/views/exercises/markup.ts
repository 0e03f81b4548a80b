/** The markup of exercises and chapters: backticks mark code, ** a button's name, [[ID]] or [[ID|words]] a term of the glossary,
 * and blank lines separate paragraphs. A paragraph between two lines of three backticks is a listing; one of lines that begin with a dash is a list. */

export interface Span {
  text: string;
  isCode: boolean;
  /** The id of a term. Its `text` is empty if the glossary's name stands there. */
  term?: string;
  isBold?: boolean;
}

export type Block = { kind: 'paragraph' | 'listing'; text: string } | { kind: 'list'; items: string[] };

const MARK = /(`[^`]+`|\*\*[^*`\s][^*`]*\*\*|\[\[[a-z0-9-]+(?:\|[^[\]]+)?\]\])/;
const PROGRAMS = /^(kubectl|k|ssh|etcdctl|etcdutl|kubeadm|crictl|systemctl|journalctl|curl|cat|ls|less|nano|vi|sed|echo|grep|watch|exit|cd)( |$)/;

/** A backtick without a partner is text. */
export function spansOf(text: string): Span[] {
  return text.split(MARK).flatMap((part, index): Span[] => {
    if (index % 2 === 0) return part ? [{ text: part, isCode: false }] : [];
    if (part.startsWith('`')) return [{ text: part.slice(1, -1).replace(/\s*\n\s*/g, ' '), isCode: true }];
    if (part.startsWith('*')) return [{ text: part.slice(2, -2), isCode: false, isBold: true }];
    const [term = '', ...words] = part.slice(2, -2).split('|');
    return [{ text: words.join('|'), isCode: false, term }];
  });
}

export const paragraphsOf = (text: string): string[] => text.split(/\n\s*\n/).map((paragraph) => paragraph.trim()).filter(Boolean);

export function blocksOf(text: string): Block[] {
  return text.split(/^```.*\n([^]*?)\n```[ \t]*$/m).flatMap((part, index): Block[] => (
    index % 2 === 1 ? [{ kind: 'listing', text: part }] : paragraphsOf(part.replace(/^(?![ -])(.*:)\n(?=- )/gm, '$1\n\n')).map((each) => (each.startsWith('- ') ? { kind: 'list', items: each.split(/^- /m).slice(1).map((item) => item.trim()) } : { kind: 'paragraph', text: each }))
  ));
}

export const plain = (text: string): string => spansOf(text).map((span) => span.text || span.term).join('');

/** A command takes the place of the line that is being typed; other code is added to it. */
export const isCommand = (code: string): boolean => PROGRAMS.test(code) && (code.includes(' ') || code.length < 5);
