/** Words for what goes wrong in a browser's own cluster. */
import { t } from '../../text/index.svelte';
import type { DownloadProblem } from '../../backends/site/downloads';

export const downloadText = ({ file, cause, detail }: DownloadProblem): string => `${file}: ${t(`site.download.${cause}`, { detail })}`;
