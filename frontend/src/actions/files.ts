/** What all of the page's file choosers share. */
import { posting, serverUrl } from '../backends/backend';
import { backend } from '../backends/current';
import { decodeOthersWith } from '../model/textFile';
import { ApiError, serverFile } from '../state/api';
import { toasts } from '../state/toasts.svelte';
import { t } from '../text/index.svelte';
import type { TextFileRequest } from '../wire';

const NOT_TEXT = 422;

/** Sets up the reading and choosing of files, for the page and for the presenter's window. */
export function setUpFiles(): void {
  decodeOthersWith(decodeInBackend);
  window.addEventListener('click', forgetChosenFiles, { capture: true });
}

/** Has the backend decode a file. The caller reports a file that is not text; any other obstacle is reported here. */
export async function decodeInBackend(file: Blob): Promise<string | undefined> {
  if (!backend.isLive) return void toasts.say(t('saved.onlyUtf8'), true);
  try {
    const request: TextFileRequest = { data: await base64Of(file) };
    return await (await serverFile(serverUrl('/api/text'), posting(request))).text();
  } catch (error) {
    if (error instanceof ApiError && error.status === NOT_TEXT) return undefined;
    return void toasts.say((error instanceof ApiError && error.message) || t('app.failed'), true);
  }
}

function base64Of(file: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve((reader.result as string).split('base64,')[1] ?? '');
    reader.onerror = () => reject(reader.error!);
    reader.readAsDataURL(file);
  });
}

/** Empties a file chooser as it opens. Otherwise the browser would not report that the same file was chosen again. */
function forgetChosenFiles({ target }: Event): void {
  if (target instanceof HTMLInputElement && target.type === 'file') target.value = '';
}
