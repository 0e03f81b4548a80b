"""The result of an attempt, and those of the attempts that it has replaced. The best one counts.

    earlier.json         the earlier results that may still count
    earlier-DIGEST.json  the inputs of one of them
"""

import hashlib
import logging
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from pathlib import Path

from orrery.records.base import Model
from orrery.records.student_work import ReplayCheck
from orrery.runner.storage.damage import copy_of, read_copy, read_intact, write_twice
from orrery.system.files import remove_file
from orrery.teaching.exercises.hand_in import HandedAttempt
from orrery.teaching.exercises.progress import AttemptProgress

EARLIER = "earlier.json"
MOST_CLAIMS = 3  # earlier attempts at one exercise whose claims are not confirmed

log = logging.getLogger("orrery.server.classroom")


@dataclass(eq=False)
class AttemptResult:
    """What an attempt has achieved. `confirmed`: what this server has seen itself. `claimed`: what a browser has
    reported. `file`: has the inputs, once the attempt is replaced."""

    confirmed: AttemptProgress = field(default_factory=AttemptProgress)
    claimed: AttemptProgress | None = None
    check: ReplayCheck = ""
    is_resumed: bool = False
    file: str = ""

    @property
    def is_open(self) -> bool:
        """Whether its claim is neither confirmed nor refuted."""
        return self.check in ("waiting", "unchecked")

    @property
    def unconfirmed(self) -> AttemptProgress:
        """The claim, unless a replay has confirmed it."""
        return self.claimed if self.claimed is not None and self.check else self.confirmed

    @property
    def expected(self) -> AttemptProgress:
        """The claim, unless a replay has refuted it."""
        return self.unconfirmed if self.is_open else self.confirmed

    def with_claim(self, claim: AttemptProgress) -> AttemptResult:
        """The result after the same attempt has gone on. What is confirmed is not checked again."""
        if self.confirmed.includes(claim):
            return AttemptResult(claim, claim, "", self.is_resumed)
        confirmed = self.confirmed if claim.includes(self.confirmed) else AttemptProgress()
        return AttemptResult(confirmed, claim, "waiting", self.is_resumed)


class _Earlier(Model):
    results: list[AttemptResult]


class EarlierResults:
    """The results of replaced attempts, in the folder of the current one. Changes raise OSError."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder
        self._results: list[AttemptResult] = []

    def __iter__(self) -> Iterator[AttemptResult]:
        return iter(self._results)

    def load(self) -> None:
        path = self._folder / EARLIER
        if path.exists() or copy_of(path).exists():
            found = _read(path, _Earlier.model_validate_json)
            self._results = found.results if found is not None else []

    def save(self) -> None:
        self._write(self._results)

    def wants(self, result: AttemptResult) -> bool:
        return result in _worth_keeping([*self._results, result])

    def keep(self, result: AttemptResult, handed: HandedAttempt) -> None:
        """Keeps a result if it may count, and deletes those that no longer can."""
        text = handed.model_dump_json().encode()
        result = replace(result, file=f"earlier-{hashlib.sha256(text).hexdigest()[:16]}.json")
        is_known = bool(result.check) and any(each.file == result.file for each in self._results)
        if is_known or not self.wants(result):
            return
        write_twice(self._folder / result.file, text)
        known = [*self._results, result]
        self._write(_worth_keeping(known))
        for name in {each.file for each in known} - {each.file for each in self._results}:
            remove_file(self._folder / name)
            remove_file(copy_of(self._folder / name))

    def take_from(self, other: EarlierResults) -> None:
        for result in list(other):
            if (handed := other.handed(result)) is not None:
                write_twice(self._folder / result.file, handed.model_dump_json().encode())
        if other._results:
            self._write(list(other))

    def handed(self, result: AttemptResult) -> HandedAttempt | None:
        """Reads the inputs of a result. One whose inputs are lost no longer counts."""
        found = _read(self._folder / result.file, HandedAttempt.model_validate_json)
        if found is None:
            self._results = [each for each in self._results if each is not result]
        return found

    def _write(self, results: list[AttemptResult]) -> None:
        write_twice(self._folder / EARLIER, _Earlier(results=results).model_dump_json().encode())
        self._results = results


def best_confirmed(results: Iterable[AttemptResult]) -> AttemptResult | None:
    return max(results, key=lambda each: each.confirmed.rank, default=None)


def _worth_keeping(results: list[AttemptResult]) -> list[AttemptResult]:
    """The best result, the best one for the roster, and claims that would be better."""
    best, own = best_confirmed(results), best_confirmed(each for each in results if not each.is_resumed)

    def may_be_better(result: AttemptResult) -> bool:
        rival = best if result.is_resumed else own
        return rival is not None and result.unconfirmed.rank > rival.confirmed.rank

    claims = sorted(filter(may_be_better, results), key=lambda one: (one.is_open, one.unconfirmed.rank), reverse=True)
    return [each for each in results if each in (best, own, *claims[:MOST_CLAIMS])]


def _read[T](path: Path, parse: Callable[[bytes], T]) -> T | None:
    """Reads a file, or its copy; None if both are missing or damaged. Raises OSError."""
    found = None
    with suppress(FileNotFoundError):
        found = read_intact(path, parse)
    if (found := found or read_copy(path, parse)) is None:
        log.warning("%s cannot be read, so an earlier attempt at an exercise no longer counts.", path)
    return found
