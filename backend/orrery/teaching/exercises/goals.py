"""The state of one goal."""

import re

from orrery.kernel import SECOND, localized
from orrery.machinery.cel import CelError
from orrery.records.base import Model, Words
from orrery.records.exercises import GoalState, GoalView
from orrery.records.texts import words
from orrery.run.documents import InputDocument
from orrery.teaching.lessons.format import Goal
from orrery.teaching.lessons.inserting import filled, not_checked
from orrery.teaching.lessons.observations import Observer

NOTHING = Words(en="", ko="")
_VARIABLE = re.compile(r"""(?<![\w.'"/])[a-z]\w*(?:\.\w+\b(?!\()|\[[^\[\]]+\])+""")


class FailedCopy(Model):
    """A copy of the run, which shares its first `shared` inputs. `failed_ns`: its first failed request."""

    shared: int
    inputs: tuple[InputDocument, ...]
    until_ns: int
    until_steps: int
    failed_ns: int | None = None


class TrialOutcome(Model):
    """The result for a goal about the future. `actions`: how many the student had made when the run was copied."""

    goal: str
    actions: int
    state: GoalState
    found: Words
    failed_in: FailedCopy | None = None


def found_for(observer: Observer, goal: Goal) -> Words:
    """What the goal's check has found: its own text, or else the values that the condition reads."""
    if (name := _missing_object(observer, goal)) is not None:
        return words(localized("{object} does not exist", object=name))
    if goal.found is not None:
        return filled(observer, goal.found)
    names = [name for name in dict.fromkeys(_VARIABLE.findall(goal.check)) if not name.startswith("saved")]
    return filled(observer, ", ".join(f"{name} = ${{{{ {name} }}}}" for name in names) or "false")


def _missing_object(observer: Observer, goal: Goal) -> str | None:
    try:
        if "objects[" in goal.check:
            observer.value(goal.check)
    except CelError as error:
        found = re.fullmatch(r"no such key: ([a-z]+/\S+)", str(error))
        return found[1] if found else None
    return None


class GoalProgress:
    """The state of one goal. `met_ns`: since when it is met; None if it is not."""

    def __init__(self, goal: Goal) -> None:
        self.goal = goal
        self.state: GoalState = "unmet"
        self.found = NOTHING
        self.met_ns: int | None = None
        self.outcome: TrialOutcome | None = None
        self.is_tried = False  # now
        self._true_ns: int | None = None  # since when the condition is true
        self._held_s = 0

    def update(self, observer: Observer, now_ns: int, *, has_needs: bool, actions: int) -> None:
        """Checks the goal. `has_needs`: the goals that it needs are met. `actions`: how many the student has made."""
        state = self._tried(actions) if self.goal.after else self._observed(observer, now_ns)
        self.state = state if has_needs else "waiting"
        self.met_ns = (self.met_ns or now_ns) if self.state == "met" else None

    def _observed(self, observer: Observer, now_ns: int) -> GoalState:
        try:
            is_true = observer.holds_yet(self.goal.check)
        except CelError as error:
            self.found, self._true_ns = not_checked(error), None
            return "unknown"
        self.found = found_for(observer, self.goal)
        self._true_ns = (self._true_ns or now_ns) if is_true else None
        held_ns = now_ns - (self._true_ns or now_ns)
        self._held_s = min(held_ns, self.goal.holds_ns) // SECOND
        return "unmet" if not is_true else "met" if held_ns >= self.goal.holds_ns else "holding"

    def _tried(self, actions: int) -> GoalState:
        outcome = self.outcome
        if outcome is None or outcome.actions != actions:
            self.found = NOTHING
            return "trying"
        self.found = outcome.found
        return "trying" if self.is_tried and outcome.state != "met" else outcome.state

    def view(self, observer: Observer) -> GoalView:
        goal = self.goal
        copy = self.outcome.failed_in if self.state == "unmet" and self.outcome is not None else None
        return GoalView(
            id=goal.id, text=filled(observer, goal.text), points=goal.points, needs=goal.needs, state=self.state,
            expected=filled(observer, goal.expected or goal.check), found=self.found, held_s=self._held_s,
            holds_s=0 if goal.after else goal.holds_ns // SECOND, is_future=bool(goal.after),
            has_copy=copy is not None, failed_ns=copy.failed_ns if copy is not None else None,
        )
