/** When a browser will lose work that it seems to keep. */

/** `reload`: in a frame of another page. `week`: Safari deletes a site's storage after seven days of use without a visit. */
export type Loss = 'reload' | 'week';

/** `isOfClass`: a class's server has a copy of each attempt. `hasChanges`: somebody has changed the cluster, outside a scene. */
interface Work {
  isEmbedded: boolean;
  isOfClass: boolean;
  isExercise: boolean;
  hasChanges: boolean;
}

type Browser = Pick<Navigator, 'userAgent'> & { standalone?: boolean };

/** Every browser on an iPhone or iPad is Safari inside. A site that was added to the Home Screen is exempt. */
const forgets = ({ userAgent, standalone }: Browser) => userAgent.includes('AppleWebKit/') && !/Chrom(e|ium)\//.test(userAgent) && !standalone;

export function lossOf({ isEmbedded, isOfClass, isExercise, hasChanges }: Work, browser: Browser = navigator): Loss | null {
  if (isEmbedded) return isExercise ? 'reload' : null; // nobody expects a picture in slides to keep anything
  return (isExercise ? !isOfClass : hasChanges) && forgets(browser) ? 'week' : null;
}
