"""The state of one step of a chapter. It only reads the run."""

import re
from collections import deque
from typing import Any

from orrery.machinery.cel import CelError
from orrery.records.base import Words
from orrery.records.chapters import ChapterDamage, ChapterStepRecord, PredictionView, StepState
from orrery.records.exercises import PodDetail, TaskPicture
from orrery.run.simulation import Simulation
from orrery.teaching.chapters import placeholders
from orrery.teaching.chapters.usual_mistakes import answer_to
from orrery.teaching.lessons.format import ChapterStep, Text
from orrery.teaching.lessons.inserting import filled, not_checked
from orrery.teaching.lessons.observations import Observer
from orrery.terminal.typed_command import TypedCommand

KEPT_COMMANDS = 20
_COLOURS = re.compile(r"\x1b\[[0-9;]*m")


class StepProgress:
    """`before`: the step that the student has just left. `commands`: those typed since the task was shown. `error`: of
    the step's own conditions. `asks_next`: the next step has a question."""

    def __init__(
        self, step: ChapterStep, observer: Observer, run: Simulation, before: StepProgress | None, *, asks_next: bool
    ) -> None:
        self.step, self._observer, self.began_ns, self._asks_next = step, observer, run.kernel.now_ns, asks_next
        self._home_files, self._placeholders = run.terminal.home_files, placeholders.shown_in(step)
        self.damage: ChapterDamage | None = None
        self.is_checking = False
        self.number: int = before.number + 1 if before else 0
        self.show: TaskPicture | None = step.show or (before.show if before else None)
        self.details: tuple[PodDetail, ...] = before.details if before and step.details is None else step.details or ()
        self.state: StepState = "preparing"
        self.commands: deque[TypedCommand] = deque(maxlen=KEPT_COMMANDS)
        self.chosen: int | None = None
        self.right: int | None = None
        self.hints = 0
        self.error: CelError | None = None
        self._done: ChapterStepRecord | None = None  # its texts keep the values of that moment

    @property
    def has_hint(self) -> bool:
        return self.state == "working" and self.hints < len(self.step.hints) + bool(self.step.solution)

    @property
    def solution(self) -> tuple[str, ...]:
        return self._lines(self.step.commands)

    def last(self) -> dict[str, Any]:
        if not self.commands:
            return {"ok": False, "output": "", "line": "", "changed": False}
        command = self.commands[-1]
        output = _COLOURS.sub("", command.output)
        return {"ok": command.status == 0, "output": output, "line": command.line, "changed": command.is_change}

    def printed(self) -> str:
        return _COLOURS.sub("", "\n".join(each.output for each in self.commands))

    def update(self) -> None:
        step, self.error = self.step, None
        if self.state == "preparing" and self._is_true(step.begins or "true"):
            self.state = "asking"
        if self.state == "asking" and (step.question is None or self.chosen is not None):
            self.state = "working"
        if self.state == "working" and self._is_true(step.until or "true"):
            options = step.question.options if step.question is not None else ()
            right = [at for at, option in enumerate(options) if self._is_true(option.right)]
            self.state, self.right = "done", right[0] if len(right) == 1 else None
            self._done = self._record("done")

    def own_mistake(self) -> int | None:
        """The first of the step's usual mistakes that the student has made now."""
        mistakes = self.step.mistakes if self.state == "working" else ()
        return next((at for at, each in enumerate(mistakes) if self._is_true(each.when)), None)

    def record(self) -> ChapterStepRecord:
        if self.damage is None and not self.is_checking:
            return self._done or self._record(self.state)
        is_withheld = self.state == "done" and self.step.task is not None
        shown = self._record("working" if is_withheld else self.state)
        remark = None if self.damage is None or self.damage.is_loss else shown.remark
        return shown.model_copy(update={
            "damage": self.damage, "is_checking": self.is_checking, "may_skip": self.state == "done", "remark": remark,
        })

    def _record(self, state: StepState) -> ChapterStepRecord:
        step, has_task = self.step, state in ("working", "done")
        return ChapterStepRecord(
            id=f"chapter-step/{self.number}", number=self.number, step=step.id, state=state,
            began_ns=self.began_ns, show=self.show, details=self.details, skip_s=step.skip,
            hides_waits=state == "asking" or (state == "done" and self._asks_next),
            say=self._filled(step.say), prediction=self._prediction(self.right if state == "done" else None),
            task=self._filled(step.task) if has_task and step.task else None,
            commands=self._lines(step.type) if has_task else (),
            found=self._filled(step.found) if state == "working" and step.found else None,
            hints=tuple(map(self._filled, step.hints[: self.hints])), has_hint=self.has_hint,
            next_hint_solves=self.hints >= len(step.hints),
            solution=self._lines(step.solution) if self.hints > len(step.hints) else (), remark=self._remark(),
            then=self._filled(step.then) if state == "done" and step.then else None,
        )

    def _prediction(self, right: int | None) -> PredictionView | None:
        question = self.step.question
        if question is None or self.state == "preparing":
            return None
        is_wrong = self.chosen is not None and right not in (None, self.chosen)
        return PredictionView(
            ask=self._filled(question.ask), options=tuple(self._filled(each.text) for each in question.options),
            chosen=self.chosen, right=right,
            why=self._filled(question.options[self.chosen or 0].why) if is_wrong else None,
        )

    def _remark(self) -> Words | None:
        if self.error is not None:
            return not_checked(self.error)
        last, shown = self.commands[-1] if self.commands else None, self._placeholders
        left = placeholders.left_in_files(self._home_files(), shown) if last is not None else None
        if left or (last is not None and (left := placeholders.left_in_line(last.line, shown, last.is_change))):
            return left
        if (own := self.own_mistake()) is not None:
            return self._filled(self.step.mistakes[own].say)
        if last is None or self.state != "working":
            return None
        return answer_to(last.line, last.status, last.output, is_change=last.is_change)

    def _is_true(self, condition: str) -> bool:
        try:
            return self._observer.holds_yet(condition)
        except CelError as error:
            self.error = error
            return False

    def _filled(self, text: Text | None) -> Words:
        return filled(self._observer, text)

    def _lines(self, lines: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(self._filled(line).en.strip() for line in lines)
