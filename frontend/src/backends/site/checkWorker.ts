/** The Web Worker of one check on a static site (`orrery.site.browser.checks`). It keeps nothing. */
import { reasonOf } from './messages';
import { startPython } from './python';

export type FromCheck = { line: string } | { failure: string } | { isOver: true };

const CHECKS = 'orrery.site.browser.checks';
const ignore = () => undefined;
const tell = (message: FromCheck) => postMessage(message);

async function check(files: string, body: string): Promise<void> {
  const { python, openAllPacks, undoing } = await startPython(files, {
    loaded: ignore,
    retrying: ignore,
    blocked: ignore,
  });
  openAllPacks(); // undoing would close them again
  (python.pyimport(CHECKS) as { answer(...given: unknown[]): void }).answer(body, undoing, (line: string) =>
    tell({ line }),
  );
  tell({ isOver: true });
}

onmessage = ({ data }: MessageEvent<{ files: string; body: string }>) => {
  check(data.files, data.body).catch((error: unknown) => tell({ failure: reasonOf(error) }));
};
