/** Opens the data of the file that this page is. */
import { answerFrom, DESK } from '../../state/server';
import { store } from '../../state/store.svelte';
import type { LessonScript } from '../../wire';
import type { Entry, SavedRun } from '../contents';
import { unpack } from '../packing';
import { Answers } from './answers';
import { deskPlayer, serveDesk } from './desk';
import { SavedFile } from './file';
import { LessonPlayer } from './lesson';
import { RunPlayer } from './run';

export let contents: Answers;

export async function openSaved(): Promise<void> {
  if (location.hash === DESK) return answerFrom(new SavedFile(deskPlayer));
  const data = document.getElementById('data')!;
  contents = new Answers(((await unpack(data.textContent.split('\n'))) as Entry[][]).flat());
  data.remove();
  if (!contents.part('/contents/omissions')) throw new Error('the file is incomplete');
  const script = contents.part<LessonScript>('/contents/lesson');
  if (!script) return answerFrom(new SavedFile(new RunPlayer(contents.part<SavedRun>('/contents/run')!, contents)));
  const player = new LessonPlayer(script, contents);
  serveDesk(player);
  answerFrom(new SavedFile(player));
  store.onFrame(() => void (store.change &&= null)); // a lesson replaces its runs
  location.hash = '#/scenes';
}
