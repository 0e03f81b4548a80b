/** Makes a lesson's handout, HTML file or clip for `orrery lesson export`, which runs this page in a headless browser. */
import { api } from '../state/api';

/** The browser gives the page this function. */
declare const orreryExported: (reply: string) => void;

async function make(kind: string, id: string): Promise<string> {
  const script = await api.script(id);
  const { lesson } = script;
  if (kind === 'clip') {
    const { Filming } = await import('./clips/filming');
    Object.assign(window, { orreryClip: new Filming(script) });
    return '';
  }
  if (kind === 'handout') return (await import('./handout')).makeHandout(lesson);
  return (
    await (
      await import('./saved/making/lesson')
    ).makeLessonFile(lesson, { signal: new AbortController().signal, progress: () => undefined })
  ).html;
}

export async function exportLesson(kind: string, id: string): Promise<void> {
  orreryExported(
    JSON.stringify(
      await make(kind, id).then(
        (html) => ({ html }),
        (error: unknown) => ({ problem: String((error as Error).message) }),
      ),
    ),
  );
}
