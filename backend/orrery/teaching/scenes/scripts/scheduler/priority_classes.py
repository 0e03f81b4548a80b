"""PriorityClasses, and how they order the scheduler's queue."""

from orrery.kernel import MINUTE, SECOND, localized, localized_as
from orrery.machinery.objects import dig
from orrery.machinery.priorities import SYSTEM_CLASSES
from orrery.machinery.resources import PODS, PRIORITYCLASSES
from orrery.scheduler.events import SchedulingDecision
from orrery.teaching.scenes import api, focus, full_nodes, state, trace
from orrery.teaching.scenes.scene import START, Do, Expect, Scene, SceneRun, Wait, say

LOW, PATIENT = "errand", "patiently"
FIRST, LATER = "came-first", "came-later"
CLASSES = PRIORITYCLASSES.path()


def _priority(run: SceneRun, name: str) -> int | None:
    found: int | None = dig(state.stored(run, PODS, name), "spec", "priority")
    return found


def _ask_for_the_forbidden(run: SceneRun) -> None:
    api.send(run, "change", "PATCH", PRIORITYCLASSES.path("", PATIENT), {"value": 7}, content_type=api.MERGE_PATCH)
    api.send(run, "reserved", "POST", CLASSES, full_nodes.priority_class("system-mine", 1))
    api.send(run, "too-high", "POST", CLASSES, full_nodes.priority_class("too-high", 1_000_000_001))
    api.send(run, "system", "DELETE", PRIORITYCLASSES.path("", "system-node-critical"))


def _codes(run: SceneRun) -> list[int]:
    return [api.code(run, note) for note in ("change", "reserved", "too-high", "system")]


def _make_room(run: SceneRun) -> None:
    trace.listen(run, SchedulingDecision)
    run.actions.delete("pods", "default", f"{full_nodes.FILLER}-{full_nodes.largest_worker(run)}")


def _order(run: SceneRun) -> list[str]:
    """The Pods that the scheduler tried after room was made, in order."""
    names = [event.pod.partition("/")[2] for event in trace.events(run, SchedulingDecision)]
    return [name for name in names if name in (FIRST, LATER)]


SCENE = Scene(
    id="priority-classes",
    title=localized_as("title of a scene", "Priority classes"),
    text=localized(
        "A PriorityClass gives a name to a priority value. That value determines which Pod in the queue is scheduled "
        "first.",
    ),
    steps=(
        Expect("the system's are there",
               lambda run: all(state.stored(run, PRIORITYCLASSES, name) for name in SYSTEM_CLASSES)),
        Do("make the classes", lambda run: run.actions.apply([
            full_nodes.priority_class(LOW, 10), full_nodes.priority_class(PATIENT, 1000, preemptionPolicy="Never")])),
        Wait("they are there", lambda run: all(
            state.stored(run, PRIORITYCLASSES, name) for name in (LOW, PATIENT))),
        Do("send invalid requests", _ask_for_the_forbidden),
        Wait("all is answered", lambda run: all(_codes(run))),
        Expect("all is refused", lambda run: _codes(run) == [422, 422, 422, 403]),
        Do("fill the workers", lambda run: full_nodes.fill(run, LOW)),
        Wait("they are full", full_nodes.is_full, 2 * MINUTE, aside=True),
        START,
        Do("apply the first", lambda run: run.actions.apply([
            full_nodes.pod_requesting(FIRST, full_nodes.too_large_m(run), LOW)])),
        Wait("it waits", lambda run: state.why_pending(run, FIRST)),
        say("All workers are full, so a Pod with priority 10 waits in the queue.",
            focus.picture("placement", "namespace:default")),
        Do("apply the second", lambda run: run.actions.apply([
            full_nodes.pod_requesting(LATER, full_nodes.too_large_m(run), PATIENT)])),
        Wait("it waits too", lambda run: state.why_pending(run, LATER)),
        Do("look at the time", lambda run: run.notes.update(since_ns=run.kernel.now_ns)),
        Wait("neither has to wait for a back-off any more",
             lambda run: run.kernel.now_ns - run.notes["since_ns"] > 3 * SECOND),
        Expect("admission gave them their numbers",
               lambda run: (_priority(run, FIRST), _priority(run, LATER)) == (10, 1000)),
        Expect("it preempts no Pod", lambda run: "preemptionPolicy=Never" in state.why_pending(run, LATER)),
        say("A second Pod gets priority 1000 from its PriorityClass and moves to the front of the queue.",
            focus.picture("placement", "namespace:default", "show:queue")),
        Do("make room", _make_room),
        Wait("the later one is Ready", lambda run: state.ready_pods(run, LATER), 2 * MINUTE),
        Expect("it was tried first", lambda run: _order(run)[0] == LATER),
        Expect("the first one still waits", lambda run: state.why_pending(run, FIRST)),
        say("Room opens up for one Pod. The higher-priority Pod is scheduled first, despite arriving later.",
            focus.picture("placement", "namespace:default")),
    ),
)
