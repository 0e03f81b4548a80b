/** This device's vote. The server keeps it, so that it survives a reload. */
import { access } from '../state/access.svelte';
import { attempt } from '../actions/actions';
import { api } from '../state/api';
import type { BallotRequest, OwnVotes, QuestionView } from '../wire';

/** A vote that needs the student's code. Entering that reloads the page, which then casts the vote. */
const WAITING = 'orrery-waiting-vote';

function keepWaiting(ballot: BallotRequest): void {
  try {
    sessionStorage.setItem(WAITING, JSON.stringify(ballot));
  } catch {
    // no option is marked after the reload
  }
}

function takeWaiting(): BallotRequest | null {
  try {
    const kept = access.view.student_id ? sessionStorage.getItem(WAITING) : null;
    if (kept) sessionStorage.removeItem(WAITING);
    return kept ? (JSON.parse(kept) as BallotRequest) : null;
  } catch {
    return null;
  }
}

class OwnVote {
  private known = $state.raw<OwnVotes | null>(null);
  private asked = 0;
  private sending: Promise<unknown> = Promise.resolve();

  /** The option in the question's current round; null: none. */
  of(question: QuestionView): number | null {
    return this.known?.question === question.id ? (this.known.options[question.round - 1] ?? null) : null;
  }

  load(): Promise<void> {
    const waiting = takeWaiting();
    if (waiting) this.sending = attempt(api.vote(waiting));
    return this.take(this.sending.then(() => api.ownVotes()).catch(() => undefined)); // asked again when the connection is back
  }

  async cast(question: QuestionView, option: number): Promise<void> {
    const ballot = { question: question.id, round: question.round, option };
    await this.take(attempt(api.vote(ballot)));
    if (access.enteringCode) keepWaiting(ballot);
  }

  private async take(answer: Promise<OwnVotes | undefined>): Promise<void> {
    const mine = (this.asked += 1);
    const votes = await answer;
    if (votes && mine === this.asked) this.known = votes;
  }
}

export const ownVote = new OwnVote();
export const letterOf = (option: number): string => String.fromCharCode(65 + option);
