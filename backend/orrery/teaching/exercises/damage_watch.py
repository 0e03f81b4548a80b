"""Decides when to check whether a chapter can still be finished, and keeps the result of the last check.

A student who types each step's own commands, and gets through with them, costs no check.
"""

from collections.abc import Callable, Mapping

from orrery.kernel import SECOND, InputTaken, TraceEvent
from orrery.records.base import Model
from orrery.records.chapters import ChapterDamage
from orrery.records.exercises import StudentAction
from orrery.run.simulation import Simulation
from orrery.teaching.chapters.inventory import machines_and_files
from orrery.teaching.chapters.step import StepProgress
from orrery.teaching.exercises.student_actions import LONGEST, StudentActions
from orrery.terminal.typed_command import TypedCommand

QUIET_NS = SECOND // 2  # after a change
PATIENCE_NS = 15 * SECOND  # for a step that should finish by itself, once the student has improvised


class DamageReport(Model):
    """`reasons`: how many reasons for a check there had been when this one started."""

    reasons: int
    damage: ChapterDamage | None = None


class DamageWatch:
    """`improvised`: by the number of a step, the student's last change in it that the step did not suggest.
    `session`: the terminal of the student's last command."""

    def __init__(
        self, run: Simulation, actions: StudentActions, current: Callable[[], StepProgress], within_ns: int
    ) -> None:
        self._run, self._actions, self._current, self._within_ns = run, actions, current, within_ns
        self.damage: ChapterDamage | None = None
        self.improvised: dict[int, str] = {}
        self.session = self.reasons = self._checked = self._reason_ns = self._urgent = self._lost = 0
        self._waits_since_ns: int | None = None
        self._suggested: dict[int, str] = {}  # the step's own commands that were typed, by their time
        self._position = (-1, "")
        self._things = frozenset[str]()  # machines and files, at the last check or change of position
        self._listed_ns = 0
        actions.on_action.append(self._on_action)
        run.kernel.trace.subscribe(self._on_event)

    def is_due(self, *, is_cheap: bool) -> bool:
        """Unless a check `is_cheap`, it waits until something is missing or the student does not get further."""
        has_reason = (self.reasons if is_cheap or self.shown else self._urgent) > self._checked
        return has_reason and self._run.kernel.now_ns - self._reason_ns >= QUIET_NS

    @property
    def is_checking(self) -> bool:
        """Whether the student should wait for the next result."""
        return (self.reasons if self.shown else self._lost) > self._checked

    @property
    def shown(self) -> ChapterDamage | None:
        """Unfinished work on a task is no cause for alarm until the student sees the solution that it would break."""
        step = self._current()
        is_early = self.damage is not None and self.damage.is_own_work and step.has_hint and step.step.solution
        return None if is_early else self.damage

    def take(self, report: DamageReport) -> None:
        """If the student has acted since the check started, only a loss is reported without checking again."""
        self._checked, is_current = report.reasons, report.reasons == self.reasons
        if is_current or report.damage is None or report.damage.is_loss:
            self.damage = report.damage
        else:
            self._urgent = self.reasons
        if is_current:
            self._forget_losses()
        self._drop_if_disproved()

    def _drop_if_disproved(self) -> None:
        step = self._current()
        if self.damage is not None and step.number + (step.state == "done") > self.damage.fails_at:
            self.damage = None

    def update(self) -> None:
        step, now_ns = self._current(), self._run.kernel.now_ns
        if self._position != (step.number, step.state):
            self._position = (step.number, step.state)
            self._forget_losses()
            only_waits = step.state == "preparing" or (step.state == "working" and not step.step.commands)
            self._waits_since_ns = now_ns if only_waits else None
            if self.damage is not None:
                self._add_reason(is_urgent=True)
                self._drop_if_disproved()
        patience_ns = PATIENCE_NS if self.improvised else self._within_ns
        if self._waits_since_ns is not None and now_ns - self._waits_since_ns >= patience_ns:
            self._waits_since_ns = None
            self._add_reason(is_urgent=True)
        if self.reasons > max(self._checked, self._lost) and self._has_lost_something():
            self._urgent = self._lost = self.reasons

    def _forget_losses(self) -> None:
        self._things, self._listed_ns = frozenset(machines_and_files(self._run)), self._run.kernel.now_ns

    def _has_lost_something(self) -> bool:
        has_deleted = self._actions.deleted_ns > self._listed_ns
        return has_deleted or not self._things.issubset(machines_and_files(self._run))

    def note_command(self, command: TypedCommand) -> None:
        """Takes a command that the student has just started."""
        step, line, now_ns = self._current(), command.line.strip(), self._run.kernel.now_ns
        self.session = command.session
        if step.state == "working" and line in step.solution:
            self._waits_since_ns = now_ns if line == step.solution[-1] else None
            command.on_change.append(lambda: self._on_suggested(command, step))
        if " exec " in line or " cp " in line:  # what it does in a container is not known
            self._on_action(StudentAction(t_ns=now_ns, text=line[:LONGEST]))

    def _on_suggested(self, command: TypedCommand, step: StepProgress) -> None:
        if command.status and step.state != "done":
            self._add_reason(is_urgent=True)

    def _on_event(self, event: TraceEvent) -> None:
        """Notes the lines that a running command reads, such as a shell in a container."""
        is_line = type(event) is InputTaken and event.kind == "terminal-line" and not self._actions.is_muted
        if is_line and isinstance(payload := getattr(event, "payload", None), Mapping):
            text = str(payload["text"]).strip()
            if self._run.terminal.is_reading(payload["session"]) and text not in ("", "exit"):
                self._on_action(StudentAction(t_ns=event.time_ns, text=text[:LONGEST]))

    def _on_action(self, action: StudentAction) -> None:
        step = self._current()
        name = f"{step.number} {action.text}"
        is_own = step.state == "working" and action.text in [each.partition("\n")[0] for each in step.solution]
        if is_own and name not in self._suggested.values():
            self._suggested[action.t_ns] = name
        if action.t_ns not in self._suggested:
            self.improvised[step.number] = action.text
        if action.t_ns not in self._suggested or self.damage is not None:
            self._add_reason()

    def _add_reason(self, *, is_urgent: bool = False) -> None:
        self.reasons, self._reason_ns = self.reasons + 1, self._run.kernel.now_ns
        self._urgent = self.reasons if is_urgent else self._urgent
