/** Saves what the page may ask about a run's recording (`orrery.runner.api.details`), until the room is used up. */
import { posting } from '../../../backends/backend';
import type { Entry } from '../../../player/answers';
import { serverFile } from '../../../state/api';
import { currentBranch } from '../../../state/currentBranch.svelte';
import type { DetailsReply, DetailsRequest } from '../../../wire';
import type { Draft } from './draft';

const BUSY_MS = 100;
/** The most that a kind may take of all room. The others get what is left. */
const SHARES: Partial<Record<DetailsReply['kind'], number>> = {
  stories: 0.25,
  flows: 0.2,
  objects: 0.25,
  lists: 0.15,
  pictures: 0.1,
};

export async function collectDetails(
  draft: Draft,
  branch: string,
  from_ns: number,
  to_ns: number,
  progress: (share: number) => void,
): Promise<void> {
  const [all, used] = [draft.room, new Map<string, number>()];
  const asked: DetailsRequest = {
    holder: crypto.getRandomValues(new Uint32Array(2)).join('-'),
    action: 'begin',
    from_ns,
    to_ns,
    full: [],
  };
  try {
    for (let isOver = false; !isOver; asked.action = 'continue') {
      const { kind, answers, missing, share, is_over } = await draft.ask<DetailsReply>('/details', branch, asked);
      const bytes =
        answers.length > 0
          ? await draft.add(answers as Entry[], Math.min(draft.room, (SHARES[kind] ?? 1) * all - (used.get(kind) ?? 0)))
          : 0;
      used.set(kind, (used.get(kind) ?? 0) + bytes);
      if (answers.length > 0 && !bytes) asked.full = [...asked.full, kind];
      draft.count(kind, answers.length + missing, (bytes ? 0 : answers.length) + missing);
      if (share === 0) await new Promise((resolve) => setTimeout(resolve, BUSY_MS));
      progress(share);
      isOver = is_over;
    }
  } catch (error) {
    // If this fails too, the server forgets it later.
    serverFile(currentBranch.path('/api/details', branch), posting({ ...asked, action: 'cancel' })).catch(
      () => undefined,
    );
    throw error;
  }
}
