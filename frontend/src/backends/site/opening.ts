/** Plays the recording that a static site shows until its cluster is live (`orrery.site.build.opening`). */
import { Downloads } from './downloads';

interface Opening {
  frame_ms: number;
  steps: string[][];
}

/** Gives `take` the first step at once, and the others while it `plays`. Returns a function that ends it. */
export function playOpening(url: string, take: (frame: string) => void, plays: () => boolean): () => void {
  let hasEnded = false;
  const play = async () => {
    const { frame_ms, steps } = await new Downloads().get<Opening>(url, (response) => response.json());
    for (let at = 0; !hasEnded; await new Promise((resolve) => setTimeout(resolve, frame_ms))) {
      if (at === 0 || plays()) steps[at++ % steps.length]!.forEach(take);
    }
  };
  play().catch(() => undefined); // the worker tells if the site's files cannot be read
  return () => (hasEnded = true);
}
