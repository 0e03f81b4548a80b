"""A student's attempt at an exercise: its goals, rules and hints. It only reads the run."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from orrery.etcd.events import EtcdApplied
from orrery.kernel import MINUTE, SECOND
from orrery.machinery.cel import CelError
from orrery.machinery.resources import PODS
from orrery.records.base import Words
from orrery.records.exercises import (
    Aid,
    Debrief,
    ExerciseRecord,
    GoalView,
    PodDetail,
    RepairStep,
    RuleView,
    Setback,
    WorkedPart,
)
from orrery.records.stories import StoryLine
from orrery.run.facts.objects.stored import Stored
from orrery.run.simulation import Simulation
from orrery.teaching.chapters.details import details_of
from orrery.teaching.exercises.goals import GoalProgress, TrialOutcome
from orrery.teaching.exercises.performing import Performer
from orrery.teaching.exercises.student_actions import StudentActions
from orrery.teaching.lessons.client_requests import LOOKS_NS
from orrery.teaching.lessons.format import Exercise, Goal, Text
from orrery.teaching.lessons.inserting import filled

QUIET_NS = 5 * SECOND  # without actions and changes of Pods, before a goal is tried
LONGEST_WAIT_NS = 60 * SECOND  # for that, and between two trials of a goal that has failed
SETTLE_S = 120  # an attempt runs on after a change, so that its goals are met while the student is at the next one
AIDS: tuple[Aid, ...] = ("why", "pictures")


def settling_ns(exercise: Exercise) -> int:
    """How much time a change has for meeting the goals."""
    held_ns = max((goal.holds_ns for goal in exercise.goals), default=0) + MINUTE
    return max(SETTLE_S * SECOND, exercise.within_ns, held_ns)


class RunPlace(NamedTuple):
    time_ns: int
    steps: int
    inputs: int


class ExerciseAttempt:
    """Checks an attempt. `saved`: the values of the preparation. `tried`: in a copy, the goal that is tried there."""

    def __init__(
        self, run: Simulation, exercise: Exercise, saved: Mapping[str, Any], fault: tuple[StoryLine, ...]
    ) -> None:
        self._run, self._fault = run, fault
        self.blamed_ns = 0  # the last setback whose decisive action is known
        self.exercise = exercise
        self.begun_ns = self._pods_changed_ns = run.kernel.now_ns
        self.passed_at: RunPlace | None = None
        self.tried = ""
        self.has_variants = False
        self.goals = {goal.id: GoalProgress(goal) for goal in exercise.graded}
        self.actions = StudentActions(run)
        self.performer = Performer(run, dict(saved))
        self.observer = self.performer.observer
        self.hints: dict[int, Words] = {}  # by their number in the file
        self.aids: dict[Aid, None] = {}
        self.earlier_hints = 0  # in other variants
        self.worked = tuple(
            WorkedPart(say=self._filled(each.say), run=self._filled(each.run).en.strip())
            for each in exercise.worked if self._is_true(each.when)
        )
        self._broken: dict[int, Setback] = {}  # by the rule's number
        self._lost: dict[str, Setback] = {}  # by goal
        self._tried_ns: dict[str, int] = {}
        self._start()

    def _start(self) -> None:
        self._run.projections.objects.watch(self._on_object)
        self._tick()
        if self.details:
            self._show_details()

    @property
    def passed_ns(self) -> int | None:
        return self.passed_at.time_ns if self.passed_at is not None else None

    @property
    def is_open(self) -> bool:
        """Whether goals are checked, and shortcuts refused."""
        return self.passed_ns is None and not self.tried

    @property
    def has_broken_rule(self) -> bool:
        return bool(self._broken)

    @property
    def setbacks(self) -> tuple[Setback, ...]:
        return (*self._broken.values(), *self._lost.values())

    def blame(self, setback: Setback) -> None:
        """Replaces the last action, which was named at first, by the decisive one."""
        self.blamed_ns = max(self.blamed_ns, setback.t_ns)
        known: dict[Any, Setback]
        for known in (self._broken, self._lost):
            same = (key for key, each in known.items() if (each.t_ns, each.text) == (setback.t_ns, setback.text))
            known |= dict.fromkeys(same, setback)
        self.show()

    @property
    def allowed(self) -> tuple[Any, ...]:
        """The aids and shortcuts that are allowed. A copy allows all shortcuts, but only the aids of its attempt."""
        aids = (*self.exercise.allow, *self.aids) if self.passed_at is None else AIDS
        return aids if self.is_open else tuple(dict.fromkeys((*aids, "faults", "repair", "images")))

    @property
    def details(self) -> tuple[PodDetail, ...]:
        """What the picture adds."""
        return ("disks",) if self.exercise.topic == "storage" else ()

    @property
    def hints_used(self) -> int:
        return len(self.hints) + len(self.aids) + self.earlier_hints

    @property
    def earned(self) -> tuple[str, ...]:
        """The goals that give points: none while a rule is broken."""
        return () if self._broken else tuple(name for name, each in self.goals.items() if each.state == "met")

    @property
    def points(self) -> int:
        return sum(self.goals[name].goal.points for name in self.earned)

    @property
    def settles_ns(self) -> int:
        """Until when the last change may still meet goals; 0 once that time is over and all trials have a result."""
        if self.actions.acted_ns is None or not self.is_open or self._broken:
            return 0
        end_ns = self.actions.acted_ns + settling_ns(self.exercise)
        is_untried = any(each.goal.after and each.state in ("trying", "unknown") for each in self.goals.values())
        return end_ns if self._run.kernel.now_ns < end_ns or is_untried else 0

    def _tick(self) -> None:
        """Checks the goals. It goes on after the end, so that the positions of later inputs do not depend on them."""
        kernel = self._run.kernel
        kernel.call_at(kernel.now_ns + LOOKS_NS, self._tick)
        self._check_if_open()

    def _check_if_open(self) -> None:
        if self.is_open:
            self._run.store.guard.call_always("an exercise", self.check, otherwise=None)

    def check(self) -> None:
        now_ns, last = self._run.kernel.now_ns, self.actions.last
        for at, rule in enumerate(self.exercise.never):
            if at not in self._broken and self._is_true(rule.check):
                self._broken[at] = Setback(kind="rule", text=self._filled(rule.text), t_ns=now_ns, action=last)
        for name, progress in self.goals.items():
            goal, was_met = progress.goal, progress.state == "met"
            has_needs = all(self.goals[each].state == "met" for each in goal.needs)
            progress.update(self.observer, now_ns, has_needs=has_needs, actions=self.actions.count)
            if progress.state in ("met", "holding"):
                self._lost.pop(name, None)
            elif was_met and progress.state == "unmet" and last is not None:
                self._lost[name] = Setback(kind="goal", text=self._filled(goal.text), t_ns=now_ns, action=last)
        if not self._broken and all(each.state == "met" for each in self.goals.values()):
            self._pass()
        self.show()

    def _pass(self) -> None:
        inputs = self._run.kernel.inbox.inputs  # in a callback, the kernel's count of steps depends on the pace
        self.passed_at = RunPlace(self._run.kernel.now_ns, inputs[len(inputs) - 1].steps, len(inputs))

    def _is_true(self, condition: str) -> bool:
        """Evaluates a condition. An error counts as false: `orrery lesson check` finds it."""
        try:
            return self.observer.holds_yet(condition)
        except CelError:
            return False

    def _filled(self, text: Text | None) -> Words:
        return filled(self.observer, text)

    # -- help

    def next_hint(self) -> int | None:
        """The worked solution has the number after the last hint."""
        conditions = [*(hint.when for hint in self.exercise.hints), *["true"] * bool(self.worked)]
        return next((at for at, when in enumerate(conditions) if at not in self.hints and self._is_true(when)), None)

    def take_help(self, payload: Mapping[str, Any]) -> None:
        hints = self.exercise.hints
        for at in payload["hints"]:
            self.hints.setdefault(at, self._filled(hints[at].text if at != len(hints) else None))
        self.earlier_hints = max(self.earlier_hints, int(payload.get("earlier", 0)))
        self.aids |= {aid: None for aid in AIDS if aid in payload["aids"] and aid not in self.allowed}
        self.show()

    # -- goals about the future

    def _on_object(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        if (stored := after or before) is not None and stored.resource is PODS:
            self._pods_changed_ns = event.time_ns
        if self.details:
            self._show_details()

    def _show_details(self) -> None:
        self._run.store.touch(self._run.kernel.now_ns, "details", lambda: details_of(self.performer, self.details))

    def due_goal(self) -> Goal | None:
        """A goal that should be tried now: after each action, and after a failure when the Pods have changed."""
        now_ns, acted_ns = self._run.kernel.now_ns, self.actions.acted_ns or self.begun_ns
        is_quiet = now_ns - max(acted_ns, self._pods_changed_ns) >= QUIET_NS or now_ns - acted_ns >= LONGEST_WAIT_NS
        for name, each in self.goals.items() if self.is_open and is_quiet and not self._broken else ():
            tried_ns = self._tried_ns.get(name, 0)
            has_changed = self._pods_changed_ns > tried_ns and now_ns - tried_ns >= LONGEST_WAIT_NS
            if each.goal.after and (each.state == "trying" or (each.state == "unmet" and has_changed)):
                return each.goal
        return None

    def begin_trial(self, goal: str) -> None:
        self._tried_ns[goal] = self._run.kernel.now_ns
        self.goals[goal].is_tried = True

    def end_trial(self, outcome: TrialOutcome) -> None:
        progress = self.goals[outcome.goal]
        progress.outcome, progress.is_tried = outcome, False
        if self.is_open:
            self.check()

    # -- the record

    def show(self) -> None:
        self._run.store.touch(self._run.kernel.now_ns, "exercise", self.record)

    def record(self) -> ExerciseRecord:
        return self._record(tuple(each.view(self.observer) for each in self.goals.values()))

    def _record(self, goals: tuple[GoalView, ...]) -> ExerciseRecord:
        exercise, solution = self.exercise, len(self.exercise.hints)
        next_hint = self.next_hint() if self.is_open else None
        return ExerciseRecord(
            exercise=exercise.id, title=self._filled(exercise.title), task=self._filled(exercise.task),
            state="copy" if self.tried else "working" if self.passed_ns is None else "passed", tried=self.tried,
            begun_ns=self.begun_ns, passed_ns=self.passed_ns, goals=goals, show=exercise.show,
            rules=tuple(
                RuleView(text=self._filled(rule.text), is_broken=at in self._broken)
                for at, rule in enumerate(exercise.never)
            ),
            hints=tuple(text for at, text in self.hints.items() if at != solution), has_hint=next_hint is not None,
            next_hint_solves=next_hint == solution, has_variants=self.has_variants,
            worked=self.worked if solution in self.hints or self.passed_at is not None else (),
            hints_used=self.hints_used, allowed=self.allowed, last_action=self.actions.last,
            setback=next(iter(self.setbacks), None) if self.is_open else None,
            debrief=self._debrief() if self.passed_ns is not None else None,
        )

    def _debrief(self) -> Debrief:
        goals = self.goals.values() if self.exercise.goals else ()
        steps = [
            *(RepairStep(t_ns=each.t_ns, action=each.text) for each in self.actions.kept),
            *(RepairStep(t_ns=each.met_ns or 0, goal=self._filled(each.goal.text)) for each in goals),
        ]
        repair = tuple(sorted(steps, key=lambda step: step.t_ns))
        return Debrief(text=self._filled(self.exercise.debrief), fault=self._fault, repair=repair)
