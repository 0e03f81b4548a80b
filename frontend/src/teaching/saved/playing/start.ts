/** Opens the data of the file that this page is. */
import { answerFrom, DESK } from '../../../backends/current';
import { Answers, type Entry } from '../../../player/answers';
import type { SavedRun } from '../contents';
import { unpack } from '../packing';
import { SavedFile } from './file';
import { RunPlayer } from './run';

export let contents = new Answers([]);

function takeLines(id: string): string[] {
  const element = document.getElementById(id)!;
  element.remove();
  return element.textContent.split('\n');
}

export async function openSaved(): Promise<void> {
  if (location.hash === DESK) return answerFrom(new SavedFile(contents, new Map(), null));
  contents = new Answers(((await unpack(takeLines('data'))) as Entry[][]).flat());
  if (!contents.part('/contents/omissions')) throw new Error('the file is incomplete');
  const run = contents.part<SavedRun>('/contents/run');
  answerFrom(new SavedFile(contents, new Map(takeLines('prepared').map((line) => line.split(' ') as [string, string])), run ? new RunPlayer(run, contents) : null));
  if (!run) location.hash = '#/scenes';
}
