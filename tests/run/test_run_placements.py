"""The records between a scheduling decision and its binding: phases, waits on Permit, preemption, profiles."""

from __future__ import annotations

from orrery.kernel import SECOND, TraceEvent
from orrery.records.base import Words
from orrery.records.scheduling import PlacementRecord, PreemptionRecord
from orrery.run.events.titles import title
from orrery.run.facts.objects.stored import Objects
from orrery.run.facts.scheduling.decisions import decision_record
from orrery.run.facts.scheduling.placements import Placements
from orrery.run.facts.scheduling.schedulers import queue_record, scheduler_record
from orrery.run.facts.timeline.marks import Marks
from orrery.run.record_store import RecordStore
from orrery.scheduler.decision import Preemption, PreemptionCandidate, Victim
from orrery.scheduler.events import (
    BindingEnded,
    BindingPhase,
    BindingRequested,
    OnPermit,
    PreemptionPhase,
    QueueChanged,
    SchedulerStarted,
    SchedulingDecision,
)

POD = {"pod": "default/web", "uid": "u", "node": "n"}


def a_phase(point: str, code: str, t_s: int, plugin: str = "", *reasons: str, waits: dict[str, int] | None = None,
            plugins: tuple[tuple[str, int], ...] = ()) -> BindingPhase:
    asked = plugins or tuple((name, wait_s * SECOND) for name, wait_s in (waits or {}).items())
    event = BindingPhase(decision=7, point=point, code=code, plugin=plugin, reasons=reasons, plugins=asked, **POD)
    event.time_ns = t_s * SECOND
    return event


def played(*events: TraceEvent) -> PlacementRecord | None:
    store = RecordStore()
    placements = Placements(store)
    for event in events:
        if isinstance(event, BindingPhase):
            placements.phase(event)
        elif isinstance(event, BindingRequested):
            placements.asked_to_bind(event)
        elif isinstance(event, BindingEnded):
            placements.bound(event)
        else:
            assert isinstance(event, PreemptionPhase)
            placements.preemption(event)
    record = {change.id: change.record for change in store.settle()}.get("placement/7")
    assert record is None or isinstance(record, PlacementRecord)
    return record


def phases(record: PlacementRecord | None) -> list[tuple[str, str, int, int | None]]:
    assert record is not None
    return [
        (each.point, each.code, each.began_ns // SECOND, None if each.ended_ns is None else each.ended_ns // SECOND)
        for each in record.phases
    ]


def test_a_pod_that_waits_on_permit_shows_the_plugin_and_the_deadline() -> None:
    record = played(a_phase("Reserve", "Success", 1), a_phase("Permit", "Wait", 1, waits={"Gang": 30}))
    assert record is not None
    assert record.state == "waiting"
    assert phases(record) == [("Reserve", "Success", 1, 1), ("Permit", "Wait", 1, 1), ("WaitOnPermit", "", 1, None)]
    assert [(each.plugin, each.until_ns) for each in record.phases[-1].waits] == [("Gang", 31 * SECOND)]


def test_a_permitted_pod_continues_to_binding() -> None:
    asked = BindingRequested(decision=7, **POD)
    ended = BindingEnded(decision=7, error="", **POD)
    record = played(
        a_phase("Permit", "Wait", 1, waits={"Gang": 30}), a_phase("WaitOnPermit", "Success", 5),
        a_phase("PreBind", "", 5, plugins=(("Volumes", 0),)),
        a_phase("PreBind", "Success", 8, plugins=(("Volumes", 0),)),
        asked, ended,
    )
    assert record is not None
    assert record.state == "bound"
    assert phases(record)[1:] == [("WaitOnPermit", "Success", 1, 5), ("PreBind", "Success", 5, 8)]
    assert record.phases[-1].plugin == "Volumes"


def test_an_unreserved_pod_shows_which_plugin_refused_and_why() -> None:
    record = played(
        a_phase("Reserve", "Success", 1), a_phase("Permit", "Unschedulable", 1, "Gang", "too few"),
        a_phase("Unreserve", "Unschedulable", 1, "Gang", "too few"),
    )
    assert record is not None
    assert (record.state, record.phases[-1].plugin, record.phases[-1].reasons) == ("given-back", "Gang", ("too few",))


def test_a_decision_without_permit_or_prebind_plugins_has_no_placement_record() -> None:
    assert played(BindingRequested(decision=7, **POD), BindingEnded(decision=7, error="", **POD)) is None


def test_a_preemption_is_one_record_from_start_to_end() -> None:
    store = RecordStore()
    placements = Placements(store)
    for t_s, state in ((1, "begun"), (4, "done")):
        event = PreemptionPhase(decision=7, plugin="DefaultPreemption", victims=("default/old",), state=state,
                                reason="", **POD)
        event.time_ns = t_s * SECOND
        placements.preemption(event)
    [change] = store.settle()
    assert isinstance(change.record, PreemptionRecord)
    assert (change.record.state, change.record.began_ns, change.record.ended_ns) == ("done", SECOND, 4 * SECOND)
    placements.drop(9, 7)
    assert [change.record for change in store.settle()] == [None]
    placements.preemption(event)  # later events do not create the dropped record again
    placements.phase(a_phase("Permit", "Wait", 9, waits={"Gang": 30}))
    assert store.settle() == []


def test_the_queue_shows_nominated_pods_and_pods_waiting_on_permit() -> None:
    waiting = OnPermit("default/web", "u", "n", 5, (("Gang", 30),))
    event = QueueChanged(active=(), backoff=(), unschedulable=(), in_hand=None, counts=(0, 0, 0),
                         nominated=(("n", "default/high"),), permits=(waiting,))
    event.source = "cp-1/kube-scheduler"
    record = queue_record(event)
    assert [(each.node, each.pod) for each in record.nominated] == [("n", "default/high")]
    assert [(each.pod, each.node, each.waits[0].until_ns) for each in record.permits] == [("default/web", "n", 30)]


def test_a_scheduler_with_several_profiles_has_one_record() -> None:
    first = SchedulerStarted(profile="default-scheduler", points=(("Filter", ("A",)),), weights=(("A", 1),),
                             hints=(("A", ("Node/Add",)),))
    second = SchedulerStarted(profile="packing", points=(("Filter", ("A", "B")),), weights=(("A", 5),),
                              hints=(("B", ("Node/Delete",)),))
    record = scheduler_record("cp-1/kube-scheduler", (first, second))
    assert record.profile == "default-scheduler"
    weights = [(each.name, each.weights) for each in record.profiles]
    assert weights == [("default-scheduler", {"A": 1}), ("packing", {"A": 5})]
    assert [each.plugin for each in record.hints] == ["A", "B"]


def test_titles_describe_permit_refusals_and_preemptions() -> None:
    assert title(a_phase("Permit", "Unschedulable", 1, "Gang", "too few")) == Words(
        en="default/web → n: Permit of Gang: unschedulable (too few)",
        ko="default/web → n: Gang의 Permit: unschedulable (too few)",
    )
    event = PreemptionPhase(decision=7, plugin="DefaultPreemption", victims=("default/a", "default/b"), state="begun",
                            reason="", **POD)
    told = title(event)
    assert isinstance(told, Words) and told.en == "DefaultPreemption evicts default/a, default/b from n for default/web"


def test_a_decision_lists_victims_reprieved_pods_and_other_candidate_nodes() -> None:
    victim, spared = Victim("default/a", "a", 1), Victim("default/b", "b", 2)
    made = Preemption("n", (victim,), (spared,), 0, (PreemptionCandidate("m", (victim, spared), 2, "budgets"),))
    event = SchedulingDecision(
        pod="default/web", uid="u", selected=None, nodes=(), refusals=(), all_nodes=2, evaluated=2, feasible=0, tied=(),
        ties=0, attempts=1, message="0/2 nodes are available: 2 Insufficient cpu.", began_ns=0, priority=9, requests=(),
        constraints=(), skipped=(), refused_by=(), failed=False, way_in=None, preemption=made, nominated="n",
    )
    record = decision_record(event, None)
    assert (record.nominated, record.victims, record.profile) == ("n", ("default/a",), "default-scheduler")
    assert record.preemption is not None
    assert [(each.pod, each.priority) for each in record.preemption.reprieved] == [("default/b", 2)]
    [other] = record.preemption.candidates
    assert (other.node, len(other.victims), other.budget_violations, other.why_not) == ("m", 2, 2, "budgets")


def marks_of(*events: TraceEvent) -> list[tuple[str, str, dict[str, str | int]]]:
    store = RecordStore()
    handlers = Marks(store, Objects(store)).handlers()
    for event in events:
        handlers[type(event)](event)
    return [(mark.kind, mark.subject, mark.args) for mark in store.marks]


def test_the_timeline_marks_preemptions_and_waits_on_permit() -> None:
    refused = SchedulingDecision(
        pod="default/web", uid="u", selected=None, nodes=(), refusals=(), all_nodes=2, evaluated=2, feasible=0, tied=(),
        ties=0, attempts=1, message="0/2 nodes are available: 2 Insufficient cpu.", began_ns=0, priority=9, requests=(),
        constraints=(), skipped=(), refused_by=(), failed=False, way_in=None, nominated="n",
        preemption=Preemption("n", (Victim("default/a", "a", 1), Victim("default/b", "b", 1))),
    )
    assert marks_of(refused, a_phase("Permit", "Wait", 1, waits={"Gang": 30}), a_phase("Permit", "Success", 2)) == [
        ("nominated", "default/web", {"node": "n", "victims": 2}),
        ("permit-wait", "default/web", {"node": "n", "plugin": "Gang"}),
    ]
