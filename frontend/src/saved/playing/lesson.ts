/** Teaches a saved lesson: the commands of `orrery.classroom.conductor`, on recordings. Votes are a show of hands. */
import type { BallotRequest, ControlRequest, LessonRequest, LessonScript, LessonState, PlayingLesson, QuestionView, ScriptStep, ServerFrame, TableView } from '../../wire';
import type { Answer, Take } from '../contents';
import type { Answers } from './answers';
import type { Player } from './file';
import { Reel } from './reel';

/** `rounds`: the hands for each option. `own`: the choice of a student who is alone. */
interface Ballot {
  rounds: number[][];
  isClosed: boolean;
  own: number | null;
}

const sum = (numbers: readonly number[]) => numbers.reduce((all, each) => all + each, 0);
const hasVotes = ({ rounds, own }: Ballot) => own !== null || sum(rounds.flat()) > 0;

export class LessonPlayer implements Player {
  /** The step; null: the lesson is not being taught. */
  private at: number | null = null;
  private alone = false;
  private isOver = false;
  private beganMs: number | null = null;
  /** The section of an option or a row that is shown instead, and its caption. */
  private away: { section: number; caption: number } | null = null;
  private readonly ballots = new Map<string, Ballot>();
  private readonly tried = new Set<number>();
  private readonly guesses = new Map<string, boolean>();
  private readonly pages = new Set<(frame: ServerFrame) => void>();
  private readonly reel: Reel;

  constructor(
    private readonly script: LessonScript,
    private readonly answers: Answers,
  ) {
    this.reel = new Reel(this.take(0), (frame) => this.send(frame), () => this.send(this.state()));
  }

  watch(send: (frame: ServerFrame) => void): () => void {
    send(this.state());
    send(this.reel.snapshot());
    this.pages.add(send);
    return () => this.pages.delete(send);
  }

  answer(address: string, body: unknown): Answer | undefined {
    const { take, nowNs } = this.reel;
    if (address === '/recording') return [200, { chapters: [{ number: 1, from_ns: take.snapshot.now_ns, to_ns: nowNs }], now_ns: nowNs }];
    if (address === '/recording/1') return [200, { snapshot: take.snapshot, batches: take.batches.filter(({ stretch }) => stretch.to_ns <= nowNs) }];
    if (address === '/control') return [200, this.reel.pause((body as ControlRequest).action !== 'play')];
    if (address === '/roster') return [200, { exercises: [] }];
    if (address === '/lesson/vote') return this.vote(body as BallotRequest | null);
    if (address !== '/lesson') return body ? undefined : this.answers.answer(address, nowNs);
    if (!this.command(body as LessonRequest)) return undefined;
    this.send(this.state());
    return [200, this.state()];
  }

  private get step(): ScriptStep {
    return this.script.steps[this.at ?? 0]!;
  }

  private get ballot(): Ballot {
    const { id = '', options = [] } = this.step.question ?? {};
    if (!this.ballots.has(id)) this.ballots.set(id, { rounds: [options.map(() => 0)], isClosed: false, own: null });
    return this.ballots.get(id)!;
  }

  private take(section: number): Take {
    return this.answers.part<Take>('/contents/take', section)!;
  }

  private send(frame: ServerFrame): void {
    for (const send of this.pages) send(frame);
  }

  /** False: it needs a live cluster. */
  private command({ action, number = 0, step = 0, column = 0, alone = false, hands = [] }: LessonRequest): boolean {
    const { parts } = this.script.lesson;
    const section = this.step.branches[number] ?? null;
    if (action === 'start') {
      [this.alone, this.beganMs] = [alone, null];
      for (const each of [this.ballots, this.tried, this.guesses]) each.clear();
      this.go(Math.min((parts[number]?.first ?? 0) + step, this.script.steps.length - 1));
    } else if (this.at === null) return true;
    else if (action === 'end') this.end();
    else if (action === 'next') this.next(this.at);
    else if (action === 'previous' || action === 'return') this.go(this.away || action === 'return' ? this.at : Math.max(0, this.at - 1), true);
    else if (action === 'part' || action === 'restart') this.go(parts[action === 'part' ? number : this.step.part]!.first);
    else if (action === 'hands') this.ballot.rounds.splice(-1, 1, hands.map((count) => Math.max(0, count)));
    else if (action === 'reset') this.ballots.delete(this.step.question?.id ?? '');
    else if (action === 'again') this.ballots.set(this.step.question?.id ?? '', { ...this.ballot, isClosed: false, rounds: [this.ballot.rounds[0]!, this.ballot.rounds[0]!.map(() => 0)] });
    else if (section === null) return false;
    else if (action === 'try') this.tried.add(section);
    else if (action === 'guess') this.guess(`${section} ${column}`);
    else if (action === 'look' || action === 'branch') this.visit(section, 0);
    else return false;
    return true;
  }

  private next(at: number): void {
    const { away, step, ballot } = this;
    const untried = step.table ? step.branches.find((section) => !this.tried.has(section!)) : undefined;
    this.beganMs ??= Date.now() - 60_000 * sum(this.script.lesson.parts.slice(0, step.part).map(({ minutes }) => minutes));
    if (this.reel.isPlaying) this.reel.hurry();
    else if (away && away.caption + 1 < this.take(away.section).ends.length) this.visit(away.section, away.caption + 1);
    else if (away) this.go(at, true);
    else if (step.question?.phase === 'voting' && !ballot.isClosed && hasVotes(ballot) && !this.alone) ballot.isClosed = true;
    else if (untried != null) this.tried.add(untried);
    else if (at + 1 < this.script.steps.length) this.go(at + 1);
    else if (this.isOver) this.end();
    else this.isOver = true;
  }

  private go(at: number, finished = false): void {
    [this.at, this.away, this.isOver] = [at, null, false];
    const { section, number, question } = this.step;
    if (question) this.ballot.isClosed = hasVotes(this.ballot) && (this.ballot.isClosed || question.phase !== 'voting');
    this.show(section, number, finished);
  }

  private visit(section: number, caption: number): void {
    this.away = { section, caption };
    this.show(section, caption, false);
  }

  private show(section: number, caption: number, finished: boolean): void {
    this.answers.section = section;
    this.reel.show(this.take(section), caption, finished);
  }

  private end(): void {
    this.reel.stop();
    this.at = null;
  }

  /** Yes, no, and empty again. */
  private guess(cell: string): void {
    if (this.guesses.get(cell) === false) this.guesses.delete(cell);
    else this.guesses.set(cell, !this.guesses.has(cell));
  }

  private vote(cast: BallotRequest | null): Answer {
    if (cast) this.ballot.own = cast.option;
    return [200, { question: this.step.question?.id ?? '', options: [this.ballot.own] }];
  }

  /** What the steps of a row's or an option's section have found, from its first caption on. */
  private results(section: number): (boolean | undefined)[] {
    const { first, places } = this.script.sections[section]!;
    return places.slice(first).map((place) => this.take(section).results[place]?.[0]);
  }

  private question(): QuestionView | null {
    const { question, section, branches } = this.step;
    if (!question) return null;
    const { rounds, isClosed } = this.ballot;
    const isReached = !this.reel.isPlaying || this.away !== null;
    const phase = question.phase === 'voting' ? (isClosed ? 'closed' : 'voting') : isReached ? 'answered' : 'playing';
    const options = question.options.map(({ text, why }, at) => {
      const right = phase === 'answered' ? this.take(section).results[question.id]![at]! : null;
      const votes = phase !== 'voting' && sum(rounds.flat()) > 0 ? rounds.map((hands) => hands[at] ?? 0) : [];
      return { text, votes, right, why: right === false ? why : null, has_branch: right === false && branches[at] != null };
    });
    return { ...question, phase, options, round: rounds.length, count: sum(rounds.at(-1)!) };
  }

  private table(): TableView | null {
    const { table, branches } = this.step;
    return table && {
      ...table,
      rows: table.rows.map((row, at) => ({
        ...row,
        guesses: row.guesses.map((_, column) => this.guesses.get(`${branches[at]} ${column}`) ?? null),
        results: this.tried.has(branches[at]!) ? this.results(branches[at]!).slice(1).map(Boolean) : [],
      })),
    };
  }

  private state(): LessonState {
    if (this.at === null) return { type: 'lesson', playing: null };
    const { at, away, alone, script, step } = this;
    const waits = !this.reel.isPlaying;
    const playing: PlayingLesson = {
      lesson: script.lesson, branch: 'main', part: step.part, step: at, caption: step.caption, waits, alone, is_preparing: false, is_over: this.isOver,
      away: away && script.sections[away.section]!.title, result: away && waits && step.table ? (this.results(away.section)[away.caption] ?? null) : null,
      problem: null, question: this.question(), table: this.table(), exercise: step.exercise,
      desk: {
        notes: step.notes, next: script.steps[at + 1]?.caption ?? null, detours: [], pages: 0, split: step.question ? this.ballot.rounds : [],
        used_s: this.beganMs === null ? null : Math.round((Date.now() - this.beganMs) / 1000),
      },
    };
    return { type: 'lesson', playing };
  }
}
