/** Reads the answer to a request for a check, line by line. */
import type { CheckNews, CheckReportView } from '../../wire';

export type CheckLine = CheckNews | CheckReportView;

/** Ends with the answer, or when the `signal` says so, which also ends the check. */
export async function* linesOf(response: Response, signal: AbortSignal): AsyncGenerator<CheckLine> {
  const [reader, decoder] = [response.body!.getReader(), new TextDecoder()];
  const cancel = () => void reader.cancel().catch(() => undefined);
  signal.addEventListener('abort', cancel);
  try {
    for (let rest = ''; !signal.aborted;) {
      const { done, value } = await reader.read();
      if (done) return;
      const lines = (rest + decoder.decode(value, { stream: true })).split('\n');
      rest = lines.pop()!;
      for (const line of lines) if (!signal.aborted) yield JSON.parse(line) as CheckLine;
    }
  } finally {
    cancel();
  }
}
