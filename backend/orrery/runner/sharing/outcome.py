"""Finds out whether a run ends differently without the values of its Secrets, by replaying it with and without them."""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Literal

from orrery.kernel import SECOND
from orrery.machinery.objects import controller_of, dig
from orrery.machinery.resources import CONFIGMAPS, EVENTS, PODS, SECRETS
from orrery.run.documents import RunDocument
from orrery.run.facts.objects.stored import top_owner
from orrery.run.simulation import Simulation
from orrery.scheduler.custom.loading import keep
from orrery.teaching.exercises.exercise_run import ExerciseRun
from orrery.terminal.typed_command import TypedCommand

SETTLE_S = 15  # of virtual time after the run's end, so that its last actions take effect

Verdict = Literal["same", "changed", "unknown"]
Outcome = tuple[Counter[tuple[object, ...]], list[int | None]]


def compare(original: str, shared: str) -> Iterator[Verdict]:
    """Replays two documents in slices, and yields "unknown" after each slice. The last item is the verdict."""
    outcomes: list[Outcome] = []
    for text in (original, shared):
        for _ in _replay(RunDocument.model_validate_json(text), outcomes):
            yield "unknown"
    yield "same" if outcomes[0] == outcomes[1] else "changed"


def verdict_of(original: str, shared: str, plugins: Iterable[tuple[str, str]] = ()) -> Verdict:
    """Compares two documents at once. `plugins` has the names and texts of the scheduler plugins that they need."""
    for name, source in plugins:
        keep(name, source)
    return [*compare(original, shared)][-1]


def _replay(document: RunDocument, outcomes: list[Outcome]) -> Iterator[int]:
    run = Simulation(
        document.seed, document.cluster(), epoch_s=document.epoch_s, placements=document.to_restore(), has_digest=False
    )
    ExerciseRun(run)
    statuses: list[int | None] = []

    def follow(command: TypedCommand) -> None:
        at = len(statuses)
        statuses.append(None)
        command.on_change.append(lambda: statuses.__setitem__(at, command.status))

    def advance(time_ns: int, steps: int | None) -> Iterator[int]:
        for until_ns in (*range(run.kernel.now_ns + SECOND, time_ns, SECOND), time_ns):
            run.kernel.run_until(until_ns, max_steps=steps)
            yield until_ns

    run.terminal.on_command.append(follow)
    yield from run.kernel.inbox.replay_with(advance, document.taken(), document.until_ns + SETTLE_S * SECOND)
    outcomes.append((Counter(_states(run)), statuses))


def _states(run: Simulation) -> Iterator[tuple[object, ...]]:
    """Yields each object that no controller owns, and how each Pod is doing. Generated names are left out."""
    objects = run.projections.objects
    for each in objects.by_key.values():
        owner = top_owner(each, objects) or each
        name = dig(owner.document, "metadata", "generateName") or owner.name
        if each.resource is PODS:
            containers = dig(each.document, "status", "containerStatuses") or ()
            health = tuple((one.get("ready"), bool(one.get("restartCount"))) for one in containers)
            yield each.namespace, name, dig(each.document, "status", "phase"), health
        elif each.resource is not EVENTS and controller_of(each.document) is None:
            keys = sorted(each.document.get("data") or ()) if each.resource in (CONFIGMAPS, SECRETS) else ()
            yield each.namespace, name, each.resource.kind, dig(each.document, "metadata", "generation"), *keys
