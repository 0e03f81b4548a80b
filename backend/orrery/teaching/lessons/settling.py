"""Lets the cluster of a table's row run until nothing more will change, and measures how long each column held.

The columns that still hold are tried in rounds. The cluster has settled when, for CALM_NS, none has stopped holding and
no timer has run towards NotReady or an eviction.
"""

from collections.abc import Generator, Iterator, Sequence

from orrery.kernel import MINUTE, SECOND
from orrery.teaching.lessons.actions import LONGEST_WAIT_NS, explained, steps_of
from orrery.teaching.lessons.observations import observer_of
from orrery.teaching.lessons.outline import PlacedStep
from orrery.teaching.scenes.scene import LASTED, Do, Expect, SceneRun, Step, StepFailed, Wait

ROUND_S = 10  # also the precision of a duration
CALM_NS = MINUTE  # longer than it takes to notice a lost heartbeat or to replace a leader
_ROUNDS = "rounds"  # the note


def settling_steps(place: str, columns: Sequence[PlacedStep]) -> tuple[Step, ...]:
    """The steps that follow a row's actions. Durations count from the first of those."""
    return (
        Do(place, lambda run: run.notes.update({_ROUNDS: _rounds(run, columns)})),
        Wait(place, explained(lambda run: next(run.notes[_ROUNDS], True)), LONGEST_WAIT_NS, aside=True, brisk=True),
    )


def _rounds(run: SceneRun, columns: Sequence[PlacedStep]) -> Iterator[bool]:
    """Yields False whenever time must pass."""
    kernel, began_ns = run.kernel, observer_of(run).began_ns
    held_ns: dict[str, int] = {}  # by place: when the column was last seen to hold
    holding, changed_ns = list(columns), kernel.now_ns
    while True:
        round_ns = kernel.now_ns
        for column in tuple(holding):
            tried_ns = kernel.now_ns
            if (yield from _holds(run, column)):
                held_ns[column.place] = tried_ns
                continue
            holding.remove(column)
            if column.place in held_ns:
                seconds = ((held_ns[column.place] + tried_ns) // 2 - began_ns) / SECOND
                run.notes.setdefault(LASTED, {})[column.place] = ROUND_S * max(1, round(seconds / ROUND_S))
                changed_ns = tried_ns
        if _has_timer(run):
            changed_ns = kernel.now_ns
        if round_ns - changed_ns >= CALM_NS:
            return
        while kernel.now_ns < round_ns + ROUND_S * SECOND:
            yield False


def _has_timer(run: SceneRun) -> bool:
    """Back-offs do not count: a container may restart for ever."""
    run.store.settle()
    return any(wait.kind != "restart" for wait in run.projections.waits.by_address.values())


def _holds(run: SceneRun, column: PlacedStep) -> Generator[bool, None, bool]:
    observer = observer_of(run)
    observer.begin_step()
    for at, action in enumerate(column.step.do):
        for step in steps_of(action, f"{column.place}.do[{at}]", may_fail=True):
            yield from _take(run, step)
    return observer.holds(column.check)


def _take(run: SceneRun, step: Step) -> Iterator[bool]:
    if isinstance(step, Do):
        step.act(run)
    elif isinstance(step, Wait):
        late_ns = run.kernel.now_ns + step.limit_ns
        while not step.until(run):
            if run.kernel.now_ns >= late_ns:
                raise StepFailed(step.late)
            yield False
    elif isinstance(step, Expect):
        step.check(run)  # a lesson's checks raise StepFailed
