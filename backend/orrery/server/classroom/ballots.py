"""The votes on a question, and all votes as CSV."""

from collections.abc import Iterable, Iterator

from pydantic import BaseModel

from orrery.kernel import localized
from orrery.records.base import Words
from orrery.teaching.lessons.format import Prediction, in_both
from orrery.teaching.lessons.spreadsheet import Verbatim, spreadsheet

MAX_VOTERS = 2_000
MAX_ROUNDS = 2
HEADS = ("began", "lesson", "number", "question", "letter", "option", "right", "round_1", "round_2")

ResultRow = tuple[Words | str | int, ...]


class VotingRound(BaseModel):
    """One round of votes. `votes`: options by a hash of the voter, which no other file has. `hands`: counted by the
    presenter."""

    votes: dict[str, int] = {}
    hands: tuple[int, ...] = ()


class Ballot(BaseModel):
    """The votes on one question. `right`: for each option, once the run has answered."""

    rounds: list[VotingRound] = [VotingRound()]
    is_closed: bool = False
    right: tuple[bool, ...] = ()

    def cast(self, voter: str, round_number: int, option: int, device: str = "") -> None:
        """Counts a vote. It replaces one that the `device` cast before its student entered a code. Raises
        ValueError."""
        votes = self.rounds[-1].votes
        if self.is_closed or round_number != len(self.rounds):
            raise ValueError(localized("this vote is closed"))
        votes.pop(device, None)
        if voter not in votes and len(votes) >= MAX_VOTERS:
            raise ValueError(localized(
                "{most} devices have already voted on this question: the presenter can reset its votes, and load a "
                "class list so that each student has one vote",
                most=MAX_VOTERS,
            ))
        votes[voter] = option

    def again(self) -> None:
        """Begins the next round. Raises ValueError."""
        if len(self.rounds) >= MAX_ROUNDS:
            raise ValueError(localized("the class has already voted twice: reset the votes to start over"))
        self.rounds.append(VotingRound())
        self.is_closed = False

    def split(self, options: int) -> tuple[tuple[int, ...], ...]:
        """The votes of each round, by option."""
        return tuple(
            tuple([*each.votes.values()].count(at) + sum(each.hands[at : at + 1]) for at in range(options))
            for each in self.rounds
        )

    @property
    def has_votes(self) -> bool:
        return any(each.votes or any(each.hands) for each in self.rounds)


def rows_of(head: ResultRow, question: Prediction, ballot: Ballot) -> Iterator[ResultRow]:
    """The ballot's rows for the CSV file. `head`: the first three cells."""
    split = ballot.split(len(question.options))
    for at, option in enumerate(question.options):
        right = ("yes" if ballot.right[at] else "no") if ballot.right else ""
        counts: list[int | str] = [split[number][at] if number < len(split) else "" for number in range(MAX_ROUNDS)]
        yield (*head, in_both(question.ask), "ABCD"[at], in_both(option.text), right, *counts)


def as_csv(rows: Iterable[ResultRow], language: str) -> bytes:
    def cell(value: Words | str | int) -> str | int:
        return (value.ko if language == "ko" else value.en) if isinstance(value, Words) else value

    return spreadsheet([HEADS, *((Verbatim(began), *map(cell, others)) for began, *others in rows)])
