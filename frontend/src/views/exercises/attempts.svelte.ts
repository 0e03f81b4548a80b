/** What a student asks of the server, and the list of exercises with their progress. */
import { access } from '../../state/access.svelte';
import { attempt } from '../../actions/actions';
import { toasts } from '../../state/toasts.svelte';
import { api } from '../../state/api';
import { currentBranch } from '../../state/currentBranch.svelte';
import { route } from '../../state/route.svelte';
import { store } from '../../state/store.svelte';
import { t } from '../../text/index.svelte';
import type { ExamView, ExerciseList, ExerciseRecord, ExerciseRequest, GoalView, StudentAction } from '../../wire';
import { exercise } from '../../state/exercise.svelte';
import { forgetOutput } from '../terminal/earlierOutput';

const LOOK_MS = 30;
const ARRIVES_MS = 15_000;
const PREPARED_MS = 30_000;
const LONGEST_ACTION = 100;

class Attempts {
  list = $state.raw<ExerciseList | null>(null);
  /** When the list arrived, for the clocks of exams. */
  listedMs = $state(0);
  /** Why the list or an exercise could not be loaded. */
  problem = $state('');
  /** Counts the times that a cluster has been entered from its beginning or from outside: its terminals are new then. */
  entries = $state(0);
  /** The terminals, once they are loaded, note what they take along. */
  carryTerminals: (isUndo: boolean) => Promise<unknown> = () => Promise.resolve();
  private prepared = { id: '', ms: 0 };
  private readonly fail = (sentence: string) => (this.problem = sentence);

  async load(): Promise<void> {
    const list = await attempt(api.exercises(), this.list ? undefined : this.fail);
    if (list) this.take(list);
  }

  /** Without an answer the list stays as it is: the page already says that the connection is lost. */
  refresh(): void {
    if (!document.hidden) api.exercises().then((list) => this.take(list), () => undefined);
  }

  take(list: ExerciseList): void {
    [this.list, this.listedMs] = [list, Date.now()];
  }

  /** The exam whose clock runs, if the exercise is one of its tasks. */
  examOf(id: string): ExamView | undefined {
    return this.list?.exams.find(({ left_s, exercises }) => left_s && exercises.some((card) => card.id === id));
  }

  /** The exam that is over, if the branch on the screen is one of its tasks. */
  get ended(): ExamView | undefined {
    return this.list?.exams.find(({ left_s, branches }) => left_s === 0 && branches.includes(currentBranch.id));
  }

  /** Only saves time: an error shows when the exercise is opened. */
  prepare(id: string): void {
    if (this.prepared.id === id && Date.now() - this.prepared.ms < PREPARED_MS) return;
    this.prepared = { id, ms: Date.now() };
    api.exercise({ action: 'prepare', exercise: id, exam: this.examOf(id)?.id ?? '' }).catch(() => undefined);
  }

  show(id: string): void {
    access.following = false;
    this.problem = '';
    route.set({ view: 'exercise', part: id, choice: null });
  }

  /** For a file that was dropped. */
  async showAnew(id: string): Promise<void> {
    await this.load();
    const isBegun = this.list?.exercises.some((card) => card.id === id && card.state !== 'new');
    this.show(id);
    if (isBegun) toasts.watch(t('exercise.begunBefore'));
  }

  async open(id: string, say: (sentence: string) => void = this.fail): Promise<void> {
    this.problem = '';
    if (await this.move({ action: 'open', exercise: id }, say)) this.entries += 1;
  }

  async restart(id: string, action: 'restart' | 'vary' = 'restart'): Promise<void> {
    forgetOutput();
    if (await this.move({ action, exercise: id })) this.entries += 1;
  }

  async undo(id: string, { t_ns, text }: StudentAction): Promise<void> {
    if (await this.move({ action: 'undo', exercise: id, t_ns })) toasts.say(t('exercise.undone', { action: text.slice(0, LONGEST_ACTION) }));
  }

  /** Goes back to the start of a chapter's step, with new shells: a variable or an alias may be what went wrong. */
  async repeatFrom(id: string, beganNs: number): Promise<void> {
    await this.move({ action: 'undo', exercise: id, t_ns: beganNs + 1 }, undefined, false);
  }

  /** Shows the first failed request of the copy; without one, its end. */
  async openCopy({ exercise: id, show }: ExerciseRecord, { id: goal, failed_ns }: GoalView): Promise<void> {
    if (!(await this.move({ action: 'copy', exercise: id, goal }))) return;
    route.set({ view: failed_ns !== null || !show || show === 'applications' ? 'applications' : show === 'machines' ? 'stage' : 'overview', choice: null });
    if (failed_ns !== null) store.scrubTo(failed_ns);
  }

  async leaveCopy(id: string): Promise<void> {
    if (await this.move({ action: 'open', exercise: id })) this.show(id);
  }

  async changeExam(action: 'begin-exam' | 'end-exam', exam: string): Promise<void> {
    await attempt(api.exercise({ action, exam }));
    await this.load();
  }

  /** The attempt stays on the server. */
  leave(): void {
    store.goTo('main');
  }

  /** Sends a request, and shows the branch that it answers with. */
  private async move(request: ExerciseRequest, say?: (sentence: string) => void, keepsShells = true): Promise<boolean> {
    if (exercise.moving) return false;
    exercise.moving = true;
    access.following = false;
    try {
      if (!this.list) await this.load();
      if ((request.action === 'undo' && keepsShells) || request.action === 'copy' || (request.action === 'open' && exercise.record?.state === 'copy')) await this.carryTerminals(request.action === 'undo');
      const reply = await attempt(api.exercise({ ...request, exam: this.examOf(request.exercise ?? '')?.id ?? '' }), say);
      if (!reply) return false;
      if (access.view.role === 'viewer') await attempt(access.load());
      store.goTo(reply.branch);
      const isAway = () => store.run?.branch !== reply.branch || exercise.record?.exercise !== request.exercise;
      for (let ms = 0; ms < ARRIVES_MS && currentBranch.id === reply.branch && isAway(); ms += LOOK_MS) await new Promise((resolve) => setTimeout(resolve, LOOK_MS));
      store.change = null;
      if (!store.live) store.backToLive();
      return true;
    } finally {
      exercise.moving = false;
    }
  }
}

export const attempts = new Attempts();
