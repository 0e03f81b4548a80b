/** A run in an address, after `#run=`. Browsers send this part only to the server that opens the run. */

const MARK = '#run=';

export function linkOf(page: { origin: string; pathname: string }, code: string): string {
  return `${page.origin}${page.pathname}${MARK}${code}`;
}

/** The run's code in a link; the text of a file unchanged. */
export function codeIn(text: string): string {
  const at = text.indexOf(MARK);
  return (at < 0 ? text : text.slice(at + MARK.length)).trim();
}

/** The run in the page's address. It is removed from there, so that a reload does not open it again. */
export function takeCode(): string | null {
  if (!location.hash.startsWith(MARK)) return null;
  const code = codeIn(location.hash);
  history.replaceState(null, '', `${location.pathname}${location.search}`);
  return code;
}

/** The cluster's configuration in the page's address, after `#cluster=`. It is removed from there too. */
export function takeCluster(): string | null {
  if (!location.hash.startsWith('#cluster=')) return null;
  const text = new URLSearchParams(location.hash.slice(1).replaceAll('+', '%2B').replaceAll('&', '%26')).get('cluster');
  history.replaceState(null, '', `${location.pathname}${location.search}`);
  return text;
}
