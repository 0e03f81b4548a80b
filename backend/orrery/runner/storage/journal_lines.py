"""The lines of a journal. A damaged line costs only its own action, and is never removed from the file."""

import re
from collections import deque
from collections.abc import Iterable, Iterator
from io import BytesIO
from pathlib import Path
from typing import NamedTuple

import orjson

from orrery.kernel import Input, localized
from orrery.run.documents import InputDocument
from orrery.runner.storage.checksums import checked, has_checksum, with_checksum
from orrery.runner.storage.damage import clock_text, joined
from orrery.runner.storage.unsaved_actions import UnsavedActions

NAMED_GAPS = 3  # in a message

_BEGINNING = re.compile(rb'\{"steps":(\d+),"time_ns":(\d+),"kind":"([^"]*)')
_BEFORE_ACTION = re.compile(rb'(?=\{"steps":\d+,"time_ns":\d+,"kind":")')


class JournalLine(NamedTuple):
    """`text` ends with a line feed. A damaged line has no step, time or kind."""

    text: bytes
    is_intact: bool = False
    steps: int = 0
    time_ns: int = 0
    kind: str = ""

    def name(self) -> str:
        return localized("'{kind}' at {time}", kind=self.kind, time=clock_text(self.time_ns))


class JournalGap(NamedTuple):
    """Damaged lines in a row, by the intact actions around them."""

    before: JournalLine | None
    after: JournalLine | None = None

    def place(self) -> str:
        if self.before is not None and self.after is not None:
            return localized(
                "the damage is between {before} and {after}", before=self.before.name(), after=self.after.name(),
            )
        if self.before is not None:
            return localized("the damage is after {before}", before=self.before.name())
        if self.after is not None:
            return localized("the damage is before {after}", after=self.after.name())
        return ""


class JournalSummary(NamedTuple):
    """`gaps`: the first NAMED_GAPS. `unplaced`: the lost actions beyond one for each gap. Lines have no numbers, so one
    that was removed whole may have stood anywhere."""

    intact: int
    lost: int
    last: JournalLine | None
    gaps: tuple[JournalGap, ...]
    unplaced: int

    def loss(self) -> str:
        """A message that says what is missing; "" if nothing is."""
        if not self.lost:
            return ""
        more = self.lost - self.unplaced - len(self.gaps)
        further = localized("other damaged sections: {count}", count=more)
        return joined(
            self._amount(), *(gap.place() for gap in self.gaps), further if more else "", self._unknown_place(),
            localized("the run continues without the lost actions, so its result may differ from the recording"),
        )

    def _amount(self) -> str:
        if self.gaps:
            return localized(
                "the run's journal is damaged: {lost} of {total} actions cannot be read",
                lost=self.lost, total=self.intact + self.lost,
            )
        return localized(
            "the run's journal is truncated: {lost} of {total} actions are missing",
            lost=self.lost, total=self.intact + self.lost,
        )

    def _unknown_place(self) -> str:
        if not self.unplaced or self.last is None:
            return ""
        return localized(
            "the file has no timestamp for {count} of the lost actions; the last surviving action is {last}",
            count=self.unplaced, last=self.last.name(),
        )


def line_of(item: Input | InputDocument) -> bytes:
    action = {"steps": item.steps, "time_ns": item.time_ns, "kind": item.kind, "payload": item.payload}
    return with_checksum(orjson.dumps(action)) + b"\n"


def lines_in(path: Path, unsaved: UnsavedActions | None = None) -> Iterator[JournalLine]:
    """All lines, without an incomplete end, which a crash may leave before the action was answered."""
    if path.parent.exists() and not path.exists():  # the position says how many actions it had
        return
    with path.open("rb") as file:
        texts = file if unsaved is None or unsaved.is_in(path) else BytesIO(file.read(unsaved.offset) + unsaved.data)
        for text in texts:
            line = _intact(text.rstrip())
            yield from (line,) if line is not None else _pieces(text)


def summary_of(lines: Iterable[JournalLine], expected: int) -> JournalSummary:
    """`expected`: how many actions were written at least."""
    intact = count = 0
    last = None
    gaps: list[JournalGap] = []
    is_in_gap = False
    for line in lines:
        if line.is_intact:
            if is_in_gap and count <= NAMED_GAPS:
                gaps[-1] = JournalGap(last, line)
            intact, last = intact + 1, line
        elif not is_in_gap:  # a changed byte may have split one line in two
            count, gaps = count + 1, [*gaps, JournalGap(last)][:NAMED_GAPS]
        is_in_gap = not line.is_intact
    lost = max(count, expected - intact)
    return JournalSummary(intact, lost, last, tuple(gaps), lost - count)


def incomplete_end(path: Path) -> tuple[int, bool]:
    """How many bytes follow the last line feed, and whether an action can be read in them."""
    with path.open("rb") as file:
        end = b"".join(deque(file, maxlen=1))
    return (0, False) if end.endswith(b"\n") else (len(end), any(_pieces(end)))


def _intact(text: bytes) -> JournalLine | None:
    try:
        if has_checksum(text):
            found = _BEGINNING.match(checked(text))
            if found is not None:
                return JournalLine(text + b"\n", True, int(found[1]), int(found[2]), found[3].decode())
        item = InputDocument.model_validate(orjson.loads(text))
    except ValueError:
        return None
    return JournalLine(text + b"\n", True, item.steps, item.time_ns, item.kind)


def _pieces(text: bytes) -> Iterator[JournalLine]:
    """The actions in a damaged line: it has several if a line feed was changed."""
    for piece in _BEFORE_ACTION.split(text.removesuffix(b"\n")):
        line = _intact(piece[:-1]) or _intact(piece[: piece.rfind(b"}") + 1])
        if line is not None:
            yield line
            piece = piece[len(line.text) :]
        if piece.strip() and text.endswith(b"\n"):
            yield JournalLine(piece + b"\n")
