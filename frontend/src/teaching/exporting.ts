/** Makes a lesson's handout or HTML file for `orrery lesson export`, which runs this page in a browser without a window. */
import { api } from '../state/api';

/** The browser gives the page this function. */
declare const orreryExported: (reply: string) => void;

async function make(kind: string, id: string): Promise<string> {
  const { lesson } = await api.script(id);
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
