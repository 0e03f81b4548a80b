/** Opens the data of the file that this page is. */
import { WITHOUT_CLASS } from '../../../backends/backend';
import { DESK } from '../../../backends/current';
import type { SavedFile } from '../../../backends/file';
import { Answers, type Entry } from '../../../player/answers';
import type { SavedRun } from '../contents';
import { bytesOf, unpack } from '../packing';
import { RunPlayer } from './run';

export let contents = new Answers([]);

function takeLines(id: string): string[] {
  const element = document.getElementById(id)!;
  element.remove();
  return element.textContent.split('\n');
}

export async function openSaved(file: SavedFile): Promise<void> {
  if (location.hash !== DESK) {
    contents = new Answers(((await unpack(takeLines('data'))) as Entry[][]).flat());
    if (!contents.part('/contents/omissions')) throw new Error('the file is incomplete');
    if (!file.hasEnd) location.hash = '#/scenes';
  }
  const prepared = new Map(takeLines('prepared').map((line) => `/prepared/${line}`.split(' ') as [string, string]));
  const run = contents.part<SavedRun>('/contents/run');
  const player = run && new RunPlayer(run, contents);
  file.contents = {
    answer(address, body) {
      const step = prepared.get(address);
      const found =
        address === '/access'
          ? ([200, WITHOUT_CLASS] as const)
          : player
            ? player.answer(address, body)
            : contents.answer(address, 0);
      return step
        ? new Response(bytesOf(step))
        : found && new Response(JSON.stringify(found[1] ?? null), { status: found[0] });
    },
    begin: (send) => player?.begin(send),
  };
}
