/** This device's vote. The server keeps it, so that it survives a reload. */
import { attempt } from '../shell/actions';
import { api } from '../state/api';
import type { OwnVotes, QuestionView } from '../wire';

class OwnVote {
  private known = $state.raw<OwnVotes | null>(null);
  private asked = 0;

  /** The option in the question's current round; null: none. */
  of(question: QuestionView): number | null {
    return this.known?.question === question.id ? (this.known.options[question.round - 1] ?? null) : null;
  }

  load(): Promise<void> {
    return this.take(api.ownVotes().catch(() => undefined)); // asked again when the connection is back
  }

  cast(question: QuestionView, option: number): Promise<void> {
    return this.take(attempt(api.vote({ question: question.id, round: question.round, option })));
  }

  private async take(answer: Promise<OwnVotes | undefined>): Promise<void> {
    const mine = (this.asked += 1);
    const votes = await answer;
    if (votes && mine === this.asked) this.known = votes;
  }
}

export const ownVote = new OwnVote();
export const letterOf = (option: number): string => String.fromCharCode(65 + option);
