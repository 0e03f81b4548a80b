/** The check on the page: its files, the fixes that were applied, and its report. It lasts as long as the tab. */
import { control } from '../../actions/actions';
import { show, whenReady } from '../../actions/branches';
import { currentPlace } from '../../actions/place';
import { posting, serverUrl } from '../../backends/backend';
import { api, serverFile } from '../../state/api';
import { route } from '../../state/route.svelte';
import { localize, t } from '../../text/index.svelte';
import type { CheckReportView, CheckRequest, DisplayText, FailureToWatchInput } from '../../wire';
import { type CheckLine, linesOf } from './answers';
import { type ChosenFile, readChosen } from './files';
import { type CheckInput, type Fixable, keepInput, keepResult, keptInput, keptResult, type Loss } from './keptCheck';

/** A cell of the grid, or a finding. Findings are not chosen by number, because numbers change during a check. */
export type Chosen = { cause: string; subject: string; aspect: string } | { service: string; column: number };

const reasonOf = (error: unknown) => (error instanceof Error && error.message) || t('check.noServer');

class Checking {
  input = $state.raw<CheckInput | null>(null);
  applied = $state.raw<Fixable[]>([]);
  report = $state.raw<CheckReportView | null>(null);
  /** The report is of the input before the last fix. */
  isOutdated = $state(false);
  /** Null unless a check runs. */
  progress = $state.raw<DisplayText | null>(null);
  error = $state.raw<DisplayText>('');
  chosen = $state.raw<Chosen | null>(null);
  isOpening = $state(false);
  /** A reload has kept the result but not the files, which have to be chosen again. */
  lacksFiles = $state(false);
  loss = $state<Loss>('nothing');
  private areFilesKept = true;
  private running = new AbortController();

  constructor() {
    const [input, result] = [keptInput(), keptResult()];
    if (!result) return;
    [this.input, this.lacksFiles] = [input ?? { name: result.name, files: [] }, !input];
    [this.applied, this.report, this.isOutdated] = [result.applied, result.report, result.isOutdated];
  }

  async take(chosen: ChosenFile[] | Promise<ChosenFile[]>): Promise<void> {
    try {
      this.begin(await readChosen(await chosen));
    } catch (error) {
      this.error = reasonOf(error);
    }
  }

  begin(input: CheckInput | null): void {
    this.stop();
    const applied = this.lacksFiles && input?.name === this.input?.name ? this.applied : [];
    [this.input, this.report, this.error, this.lacksFiles] = [input, null, '', false];
    this.areFilesKept = keepInput(input);
    if (input) void this.check(applied);
    else this.keep();
  }

  stop(): void {
    this.running.abort();
    this.progress = null;
  }

  /** Checks the input with these fixes. */
  async check(applied: Fixable[]): Promise<void> {
    this.stop();
    const { signal } = (this.running = new AbortController());
    [this.applied, this.isOutdated, this.chosen, this.error, this.progress] = [applied, true, null, '', ''];
    this.keep();
    try {
      for await (const line of this.ask(signal)) {
        if (line.type === 'report') {
          [this.report, this.isOutdated] = [line, false];
          this.keep();
        } else this[line.type === 'error' ? 'error' : 'progress'] = line.text;
      }
      if (!signal.aborted && !this.error && (this.isOutdated || !this.report?.is_final)) this.error = t('check.ended');
    } catch (error) {
      if (!signal.aborted) this.error = t('check.failed', { reason: reasonOf(error) });
    }
    if (!signal.aborted) this.progress = null;
  }

  /** Opens a branch in which the failure happens, and plays it. */
  async watch(watch: FailureToWatchInput): Promise<void> {
    const asked = currentPlace();
    [this.isOpening, this.error] = [true, ''];
    try {
      let last: CheckLine | undefined;
      for await (const line of this.ask(new AbortController().signal, watch)) last = line;
      if (last?.type !== 'run') throw new Error(last?.type === 'error' ? localize(last.text) : t('check.ended'));
      const run = { ...(JSON.parse(localize(last.text)) as object), name: localize(watch.title).slice(0, 60) };
      if (!(await show(await whenReady(await api.open(JSON.stringify(run))), asked))) return;
      route.go('overview');
      control({ action: 'play' });
    } catch (error) {
      this.error = reasonOf(error);
    } finally {
      this.isOpening = false;
    }
  }

  private keep(): void {
    const { input, applied, report, isOutdated } = this;
    const loss = keepResult(input && { name: input.name, applied, report, isOutdated });
    this.areFilesKept &&= loss === 'nothing';
    this.loss = loss === 'nothing' && !this.areFilesKept ? 'files' : loss;
  }

  private async *ask(signal: AbortSignal, watch?: FailureToWatchInput): AsyncGenerator<CheckLine> {
    const request: CheckRequest = { ...this.input!, applied: this.applied.map(({ fix }) => fix.apply), watch };
    yield* linesOf(await serverFile(serverUrl('/api/check'), posting(request)), signal);
  }
}

export const checking = new Checking();
