/** Saves a file of the server. A browser would save a refusal as the file, or could not reach the server at all. */
import { attempt } from './actions';
import { serverFile } from '../state/api';
import { download } from './download';

/** For the click on a link with `download`. */
export function saveLinked(event: MouseEvent & { currentTarget: HTMLAnchorElement }): void {
  event.preventDefault();
  const link = event.currentTarget;
  const save = async () => {
    const response = await serverFile(link.getAttribute('href')!);
    const named = /filename="?([^";]+)/.exec(response.headers.get('content-disposition') ?? '')?.[1];
    download(link.download || named || 'orrery', response.headers.get('content-type') ?? '', await response.blob());
  };
  void attempt(save());
}
