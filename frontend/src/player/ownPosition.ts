/**
 * The position in a lesson that this page plays by itself, as a pure state machine. It decides as `orrery.server.classroom.position`
 * does for a class; the same transcripts test both.
 */
import type { LessonRequest, LessonScript, PreparedStep, ScriptSection, ScriptStep, StepAddress, Words } from '../wire';

/** `rounds`: the hands for each option. `own`: the choice of a student who is alone. */
export interface Ballot {
  rounds: number[][];
  isClosed: boolean;
  own: number | null;
  right: boolean[];
}

/** A section that is shown instead of the lesson's own, and the step in it. */
interface Detour {
  section: ScriptSection;
  step: number;
  isRow: boolean;
}

/** `ballots`: by question. `guesses`: by a row's section and a column. `results` and `lastedS`: by a row's section. */
export interface Position {
  at: number;
  alone: boolean;
  clockS: number | null;
  ballots: Record<string, Ballot>;
  guesses: Record<string, boolean>;
  results: Record<number, boolean[]>;
  lastedS: Record<number, number[]>;
  showing: ReturnType<typeof showingOf>;
}

export type Command =
  | LessonRequest
  | { action: 'resume' | 'played' }
  | { action: 'visit'; section: ScriptSection }
  | { action: 'vote'; number: number }
  | { action: 'ready'; step: Pick<PreparedStep, 'duration_ms' | 'results'> }
  | { action: 'failed'; problem: Words }
  | { action: 'went-live'; branch: string }
  | { action: 'tried'; section: number; results: boolean[]; lastedS: number[]; problem: Words | null };

/** `refuse`: the command does not fit this step. */
export type Effect =
  { kind: 'show' | 'stop' | 'refuse' } | { kind: 'live'; t_ns: number | null } | { kind: 'try'; section: number };

const showingOf = (move: number, detour: Detour | null, fromMs: number | null) => ({
  move,
  detour,
  fromMs,
  plays: true,
  step: null as Extract<Command, { action: 'ready' }>['step'] | null,
  problem: null as Words | null,
  waits: false,
  trying: [] as number[],
  isGoingLive: false,
  live: '',
  isOver: false,
});

export const sum = (numbers: readonly number[]): number => numbers.reduce((all, each) => all + each, 0);
export const hasVotes = ({ rounds, own }: Ballot): boolean => own !== null || sum(rounds.flat()) > 0;
export const stepsOf = ({ captions, first }: ScriptSection): number => captions - first;
export const newPosition = (alone: boolean): Position => ({
  at: 0,
  alone,
  clockS: null,
  ballots: {},
  guesses: {},
  results: {},
  lastedS: {},
  showing: showingOf(0, null, 0),
});

export class OwnPosition {
  constructor(
    readonly script: LessonScript,
    readonly state: Position,
  ) {}

  get step(): ScriptStep {
    return this.script.steps[this.state.at]!;
  }

  get ballot(): Ballot {
    const { id = '', options = [] } = this.step.question ?? {};
    return (this.state.ballots[id] ??= { rounds: [options.map(() => 0)], isClosed: false, own: null, right: [] });
  }

  get shown(): StepAddress {
    const { detour } = this.state.showing;
    return detour ? { key: detour.section.key, step: detour.step } : this.addressOf(this.step);
  }

  get isPreparing(): boolean {
    const { isGoingLive, step, problem } = this.state.showing;
    return isGoingLive || (!step && !problem);
  }

  addressOf({ section, number }: ScriptStep): StepAddress {
    return { key: this.script.sections[section]!.key, step: number };
  }

  /** `nowS`: the wall time. */
  apply(command: Command, nowS: number): Effect | null {
    const { state, step, ballot, script } = this;
    const { showing } = state;
    const { number = 0, column = 0 } = command as LessonRequest;
    const [branch, isAsked] = [step.branches[number] ?? null, step.question?.phase === 'voting'];
    const only = (fits: unknown, act: () => unknown): Effect | null => (fits ? (act(), null) : { kind: 'refuse' });
    switch (command.action) {
      case 'start':
      case 'part':
      case 'restart': {
        const part = command.action === 'restart' ? step.part : number;
        const linked = command.action === 'start' ? (command.step ?? null) : null;
        if (linked === null)
          return script.lesson.parts[part] ? this.go(script.lesson.parts[part].first) : { kind: 'refuse' };
        const link = script.links[part]?.[linked];
        return link ? this.go(link.at, false, this.detourTo(link.section, link.step)) : { kind: 'refuse' };
      }
      case 'detour': {
        const detour = this.detourTo(script.detours[step.part]![number]?.section ?? null, 0);
        return detour ? this.show(detour) : { kind: 'refuse' };
      }
      case 'resume':
        return this.go(state.at, true);
      case 'end':
        return { kind: 'stop' };
      case 'next':
        return showing.isOver ? { kind: 'stop' } : this.next(nowS);
      case 'previous':
      case 'return':
        return this.back(command.action === 'return');
      case 'seek':
        return only(!showing.live, () => this.seek(command.ms ?? null, command.plays ?? false));
      case 'leave':
        return (
          only(!showing.live && (!showing.problem || showing.step), () =>
            Object.assign(showing, { isGoingLive: true, problem: null }),
          ) ?? { kind: 'live', t_ns: command.t_ns ?? null }
        );
      case 'visit':
        return this.show({ section: command.section, step: 0, isRow: false });
      case 'again':
        return only(isAsked && ballot.rounds.length < 2, () =>
          Object.assign(ballot, {
            isClosed: false,
            own: null,
            rounds: [ballot.rounds[0]!, ballot.rounds[0]!.map(() => 0)],
          }),
        );
      case 'reset':
        return only(isAsked, () => delete state.ballots[step.question!.id]);
      case 'hands':
        return only(isAsked, () =>
          ballot.rounds.splice(
            -1,
            1,
            step.question!.options.map((_, at) => Math.max(0, command.hands?.[at] ?? 0)),
          ),
        );
      case 'vote':
        return only(isAsked && !ballot.isClosed, () => (ballot.own = number));
      case 'branch':
      case 'look':
        return branch !== null && (command.action === 'look') === !!step.table
          ? this.show({ section: script.sections[branch]!, step: 0, isRow: !!step.table })
          : { kind: 'refuse' };
      case 'try':
        return step.table && branch !== null ? this.tryRow(branch) : { kind: 'refuse' };
      case 'guess':
        return only(step.table && branch !== null, () => this.guess(`${branch} ${column}`));
      case 'ready':
        showing.step = command.step;
        if (step.question && !isAsked && !showing.detour) ballot.right = command.step.results[step.question.id]!;
        if (step.exercise) this.startClock(nowS);
        return only(true, () => this.play());
      case 'failed':
        return only(true, () => Object.assign(showing, { problem: command.problem, isGoingLive: false }));
      case 'played':
        return only(true, () => (showing.waits = true));
      case 'went-live':
        return only(true, () => Object.assign(showing, { live: command.branch, isGoingLive: false, isOver: false }));
      case 'tried':
        if (command.results.length > 0)
          [state.results[command.section], state.lastedS[command.section]] = [command.results, command.lastedS];
        return only(
          true,
          () =>
            step.branches.includes(command.section) &&
            Object.assign(showing, {
              trying: showing.trying.filter((each) => each !== command.section),
              problem: command.problem ?? showing.problem,
            }),
        );
      default:
        return { kind: 'refuse' };
    }
  }

  private next(nowS: number): Effect | null {
    const { state, step, ballot, script } = this;
    const { showing } = state;
    const { detour } = showing;
    if (showing.live || showing.isGoingLive) return this.back(true);
    if (this.isPreparing) return null;
    this.startClock(nowS);
    if (showing.step && !showing.waits) return (this.seek(null, false), null);
    if (detour)
      return showing.step && detour.step + 1 < stepsOf(detour.section)
        ? this.show({ ...detour, step: detour.step + 1 })
        : this.back(true);
    if (!showing.step) return this.goOrEnd(script.steps.findIndex(({ section }) => section > step.section));
    if (step.question?.phase === 'voting' && !ballot.isClosed) {
      ballot.isClosed = true;
      if (hasVotes(ballot) && !state.alone) return null;
    }
    const rows = (step.table ? step.branches : []) as number[];
    const untried = rows.find((section) => !state.results[section] && !showing.trying.includes(section));
    return untried !== undefined && !showing.problem ? this.tryRow(untried) : this.goOrEnd(state.at + 1);
  }

  private back(isReturn: boolean): Effect {
    const {
      at,
      showing: { live, isGoingLive, detour },
    } = this.state;
    if (live || isGoingLive) return this.show(detour, true);
    if (detour && detour.step > 0 && !isReturn) return this.show({ ...detour, step: detour.step - 1 }, true);
    return this.go(detour || isReturn ? at : Math.max(0, at - 1), true);
  }

  private goOrEnd(at: number): Effect | null {
    if (this.script.steps[at]) return this.go(at);
    this.state.showing.isOver = true;
    return null;
  }

  private detourTo(section: number | null, step: number): Detour | null {
    return section === null ? null : { section: this.script.sections[section]!, step, isRow: false };
  }

  private go(at: number, isFinished = false, detour: Detour | null = null): Effect {
    const { state } = this;
    state.at = at;
    state.ballots = Object.fromEntries(Object.entries(state.ballots).filter(([, ballot]) => hasVotes(ballot)));
    if (this.step.question?.phase === 'answered') this.ballot.isClosed = true;
    return this.show(detour, isFinished);
  }

  private show(detour: Detour | null, isFinished = false): Effect {
    this.state.showing = showingOf(this.state.showing.move + 1, detour, isFinished ? null : 0);
    return { kind: 'show' };
  }

  private seek(fromMs: number | null, plays: boolean): void {
    Object.assign(this.state.showing, { move: this.state.showing.move + 1, fromMs, plays, isOver: false });
    this.play();
  }

  private play(): void {
    const { showing } = this.state;
    showing.waits = showing.step !== null && (showing.fromMs ?? Infinity) >= showing.step.duration_ms;
  }

  private tryRow(section: number): Effect | null {
    const { showing } = this.state;
    if (showing.trying.includes(section)) return null;
    Object.assign(showing, { trying: [...showing.trying, section], problem: null });
    return { kind: 'try', section };
  }

  /** Yes, no, and empty again. */
  private guess(cell: string): void {
    const { guesses } = this.state;
    if (guesses[cell] === false) delete guesses[cell];
    else guesses[cell] = !(cell in guesses);
  }

  /** The parts before the first one count as taught. */
  private startClock(nowS: number): void {
    this.state.clockS ??=
      nowS - 60 * sum(this.script.lesson.parts.slice(0, this.step.part).map(({ minutes }) => minutes));
  }
}
