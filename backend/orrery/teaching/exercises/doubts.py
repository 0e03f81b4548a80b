"""Finds where the replay of an attempt may have left what its student saw."""

from typing import NamedTuple

from orrery.kernel import Input
from orrery.run.generated.words import in_text
from orrery.run.simulation import Simulation
from orrery.teaching.exercises.command_kinds import only_looks
from orrery.teaching.exercises.exercise_run import BEGIN, TRIED
from orrery.teaching.exercises.hand_in import HandedAttempt
from orrery.teaching.exercises.student_actions import LONGEST
from orrery.teaching.lessons.client_requests import LOOKS_NS
from orrery.teaching.lessons.format import Exercise

_ACTIONS = ("terminal-line", "terminal-save", "apply", "scale", "delete", "request", "fault")


class AmbiguousWord(NamedTuple):
    """A word that may mean several objects. `line`: the first that may have changed something with it."""

    word: str
    choices: int
    line: str
    is_as_typed: bool


def seen_as_met(exercise: Exercise, handed: HandedAttempt) -> set[str]:
    """The goals that the student's page showed as met. A file that does not list them still shows its trials, and
    whether it was solved: then it ends exactly at a check."""
    if handed.met is not None:
        return set(handed.met)
    trials = [each for each in handed.inputs if each.kind == TRIED and isinstance(each.payload, dict)]
    last = {str(each.payload.get("goal")): each for each in trials}
    met = [each for each in last.values() if each.payload.get("state") == "met"]
    if handed.inputs and (handed.until_ns % LOOKS_NS == 0 or any(each.time_ns == handed.until_ns for each in met)):
        return {goal.id for goal in exercise.graded}
    acted_ns = max((each.time_ns for each in handed.inputs if each.kind in _ACTIONS), default=0)
    return {each.payload["goal"] for each in met if each.time_ns > acted_ns}


class ReplayDoubts:
    """Watches the replay of an attempt. It must be made before the replay begins."""

    def __init__(self, run: Simulation) -> None:
        self._run = run
        self._begun = 0  # places in the inbox, here and below
        self._failed: int | None = None
        self._running: dict[int, int] = {}  # by session
        run.kernel.inbox.on_input = self._on_input

    def lost_word(self) -> str:
        """The first unmatched word in a line that may have changed something, as a clause; "" if there is none."""
        lost = (each for each in self._run.references.lost if self._may_change(each.place))
        return next((f"nothing in the replay matches {each.word} in {self._line(each.place)}" for each in lost), "")

    def ambiguous_words(self) -> list[AmbiguousWord]:
        return [
            AmbiguousWord(word, guess.choices, self._line(place), guess.value == word)
            for word, guess in self._run.references.guesses.items() if guess.choices > 1
            for place in [*filter(self._may_change, guess.places)][:1]
        ]

    def where_it_left(self) -> str:
        """The most likely place at which the replay differs, as a clause."""
        for session in [*self._running]:
            self._note_status(session)
        places = reversed(range(self._begun, len(self._run.kernel.inbox.inputs)))
        if lost := self.lost_word():
            return lost
        if self._failed is not None:
            return f"the last command that fails in the replay is {self._line(self._failed)}"
        last = next(filter(self._may_change, places), None)
        return f"the last action is {self._line(last)}" if last is not None else "the file has no action"

    def _on_input(self, item: Input) -> None:
        place = len(self._run.kernel.inbox.inputs)
        if item.kind == BEGIN:
            self._begun, self._failed, self._running = place, None, {}
        elif item.kind in ("terminal-line", "terminal-close"):
            self._note_status(item.payload["session"])
            if item.kind == "terminal-line":
                self._running[item.payload["session"]] = place

    def _note_status(self, session: int) -> None:
        place = self._running.pop(session, None)
        if place is not None and self._run.terminal.status(session) and self._may_change(place):
            self._failed = place

    def _may_change(self, place: int) -> bool:
        inputs = self._run.kernel.inbox.inputs
        if not self._begun <= place < len(inputs) or (item := inputs[place]).kind not in _ACTIONS:
            return False
        if item.kind == "terminal-line":
            text = str(item.payload.get("text", ""))
            return bool(text.strip()) and not only_looks(text[:1000])
        return item.kind != "request" or item.payload.get("method") != "GET"

    def _line(self, place: int) -> str:
        *before, item = self._run.kernel.inbox.inputs[self._begun : place + 1]
        lines = sum(each.kind == "terminal-line" for each in before)
        if item.kind == "terminal-line":
            typed = {guess.value: word for word, guess in self._run.references.guesses.items()}
            return f"line {lines + 1}, '{in_text(str(item.payload.get('text')), typed)[:LONGEST]}'"
        words = (item.payload.get(key) for key in ("method", "path", "resource", "name"))
        return f"'{' '.join([item.kind, *map(str, filter(None, words))])[:LONGEST]}' after line {lines}"
