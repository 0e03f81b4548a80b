/** A lesson or scene that this page plays by itself: it gives commands to the state machine, and carries out the effects. */
import { stepAt } from '../player/preparedSteps';
import { api, apiOf } from '../state/api';
import { t } from '../text/index.svelte';
import type { LessonRequest, LessonScript, PlayingLesson, PreparedStep } from '../wire';
import { type Command, newPosition, OwnPosition, type Position, stepsOf } from '../player/ownPosition';
import { type KeptLesson, keptOf, restored, resumption } from '../player/keptLesson';
import { viewOf } from '../player/ownView';
import { KEPT_LESSON, type LessonOfPage, teaching } from '../actions/teaching.svelte';

/** Names this page's live copy on the server. */
const HOLDER = crypto.getRandomValues(new Uint32Array(2)).join('-');

const problemOf = (error: unknown) => ((text) => ({ en: text, ko: text }))((error as Error).message || t('app.failed'));

export class OwnLesson implements LessonOfPage {
  playing = $state.raw<PlayingLesson>(null!);
  private readonly position: OwnPosition;
  private hasCopy = false;

  constructor(script: LessonScript, state: Position) {
    this.position = new OwnPosition(script, state);
  }

  static async start(asked: LessonRequest): Promise<OwnLesson> {
    const lesson = new OwnLesson(await api.script(asked.id!), newPosition(asked.alone ?? false));
    lesson.apply(asked);
    return lesson;
  }

  /** The lesson from before a reload. */
  static async resume(kept: string): Promise<OwnLesson> {
    const before = JSON.parse(kept) as KeptLesson;
    const script = await api.script(before.id);
    const lesson = new OwnLesson(script, restored(before, script));
    lesson.apply(resumption(before, script));
    return lesson;
  }

  get ownVote(): number | null {
    void this.playing;
    return this.position.ballot.own;
  }

  async send(command: Command): Promise<void> {
    if (command.action === 'detour' && command.id)
      this.apply({ action: 'visit', section: (await api.script(`scene-${command.id}`)).sections[0]! });
    else if (command.action === 'boot') this.apply({ action: 'visit', section: await api.boot(command.text ?? '') });
    else this.apply(command);
  }

  /** A paused branch at the end of the step, or at an instant within it; "" if another one was asked for meanwhile. */
  async copy(t_ns: number | null = null): Promise<string> {
    const { shown } = this.position;
    this.hasCopy = true;
    return api.copyOfStep({ holder: HOLDER, key: shown.key, run: (await stepAt(shown)).run, t_ns });
  }

  private apply(command: Command): void {
    const { position } = this;
    const effect = position.apply(command, Date.now() / 1000);
    if (effect?.kind === 'refuse') throw new Error(t(command.action === 'start' ? 'teach.noStep' : 'teach.notNow'));
    if (effect?.kind === 'stop') return this.stop();
    this.playing = viewOf(position, Date.now() / 1000);
    keep(JSON.stringify(keptOf(position)));
    if (effect?.kind === 'show') this.answer(stepAt(position.shown).then((step) => ({ action: 'ready', step })));
    if (effect?.kind === 'live') this.answer(this.goLive(effect.t_ns));
    if (effect?.kind === 'try') void this.tryRow(effect.section);
  }

  /** Unless another step is shown by then. */
  private answer(work: Promise<Command>): void {
    const { showing } = this.position.state;
    void work
      .catch((error: unknown): Command => ({ action: 'failed', problem: problemOf(error) }))
      .then((command) => showing === this.position.state.showing && this.apply(command));
  }

  private async goLive(t_ns: number | null): Promise<Command> {
    const branch = await this.copy(t_ns);
    if (!branch) throw new Error();
    await apiOf(branch).control({ action: 'play' });
    return { action: 'went-live', branch };
  }

  private async tryRow(section: number): Promise<void> {
    const row = this.position.script.sections[section]!;
    const { showing } = this.position.state;
    const columns = row.places.slice(row.first + 1);
    const found = ({ results, lasted_s }: PreparedStep) => ({
      results: columns.map((place) => results[place]![0]!),
      lastedS: columns.map((place) => lasted_s[place] ?? 0),
      problem: null,
    });
    const tried = await stepAt({ key: row.key, step: stepsOf(row) - 1 }).then(found, (error: unknown) => ({
      results: [],
      lastedS: [],
      problem: problemOf(error),
    }));
    if (teaching.own === this || showing === this.position.state.showing)
      this.apply({ action: 'tried', section, ...tried });
  }

  private stop(): void {
    this.position.state.showing = newPosition(false).showing; // answers that are on their way are dropped
    keep('');
    if (teaching.own === this) teaching.own = null;
    if (this.hasCopy) api.copyOfStep({ holder: HOLDER }).catch(() => undefined); // the server closes old ones too
  }
}

function keep(text: string): void {
  try {
    sessionStorage.setItem(KEPT_LESSON, text);
  } catch {
    // a reload ends the lesson
  }
}
