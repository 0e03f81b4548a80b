"""The phases between a scheduling decision and the binding of the Pod, and preemptions."""

from typing import cast

from orrery.records.scheduling import PermitWait, Phase, PhasePoint, PlacementRecord, PreemptionRecord, PreemptionState
from orrery.run.record_store import RecordStore
from orrery.scheduler.events import BindingEnded, BindingPhase, BindingRequested, PreemptionPhase

_AFTER = {"Reserve": "reserved", "WaitOnPermit": "reserved", "PreBind": "preparing", "PostBind": "bound"}


class Placements:
    """The placements and preemptions of the kept decisions, by the number of the decision's event."""

    def __init__(self, store: RecordStore) -> None:
        self._store = store
        self._placements: dict[int, PlacementRecord] = {}
        self._preemptions: dict[int, PreemptionRecord] = {}
        self._dropped = -1  # the last decision that is no longer kept

    def drop(self, t_ns: int, number: int) -> None:
        """Drops this decision and all before it."""
        self._dropped = max(self._dropped, number)
        for kind, there in (("placement", self._placements), ("preemption", self._preemptions)):
            if there.pop(number, None) is not None:
                self._store.touch(t_ns, f"{kind}/{number}", lambda: None)

    def phase(self, event: BindingPhase) -> None:
        """A phase began or ended."""
        if event.decision <= self._dropped:
            return
        way = self._placements.get(event.decision) or PlacementRecord(
            id=f"placement/{event.decision}", decision=f"decision/{event.decision}", pod=event.pod, node=event.node,
            state="reserved", phases=(),
        )
        began = event.time_ns
        earlier = way.phases
        if earlier and event.code and _is_end_of(earlier[-1], event):
            began, earlier = earlier[-1].began_ns, earlier[:-1]
        waits = tuple(PermitWait(plugin=plugin, until_ns=event.time_ns + ns) for plugin, ns in event.plugins if ns)
        plugin = event.plugin or (event.plugins[0][0] if event.point == "PreBind" else "")
        phase = Phase(
            point=cast(PhasePoint, event.point), plugin=plugin, code=event.code, reasons=event.reasons, began_ns=began,
            ended_ns=event.time_ns if event.code else None, waits=waits,
        )
        phases = (*earlier, phase)
        if event.code == "Wait":
            phases += (Phase(point="WaitOnPermit", plugin="", code="", reasons=(), began_ns=event.time_ns,
                             ended_ns=None, waits=waits),)
        self._keep(event.time_ns, event.decision, way.model_copy(update={
            "phases": phases, "state": _state(event) or way.state,
        }))

    def asked_to_bind(self, event: BindingRequested) -> None:
        """The scheduler has sent the binding."""
        self._set_state(event.time_ns, event.decision, "binding")

    def bound(self, event: BindingEnded) -> None:
        """The API server has answered."""
        if not event.error:
            self._set_state(event.time_ns, event.decision, "bound")

    def preemption(self, event: PreemptionPhase) -> None:
        """A preemption has begun or ended."""
        if event.decision <= self._dropped:
            return
        began = self._preemptions.get(event.decision)
        record = PreemptionRecord(
            id=f"preemption/{event.decision}", decision=f"decision/{event.decision}", pod=event.pod, node=event.node,
            plugin=event.plugin, victims=event.victims, state=cast(PreemptionState, event.state), reason=event.reason,
            began_ns=began.began_ns if began else event.time_ns,
            ended_ns=None if event.state == "begun" else event.time_ns,
        )
        self._preemptions[event.decision] = record
        self._store.touch(event.time_ns, record.id, lambda: record)

    def _set_state(self, t_ns: int, number: int, state: str) -> None:
        way = self._placements.get(number)
        if way is not None:
            self._keep(t_ns, number, way.model_copy(update={"state": state}))

    def _keep(self, t_ns: int, number: int, way: PlacementRecord) -> None:
        self._placements[number] = way
        self._store.touch(t_ns, way.id, lambda: way)


def _is_end_of(phase: Phase, event: BindingPhase) -> bool:
    return phase.ended_ns is None and phase.point == event.point


def _state(event: BindingPhase) -> str:
    if event.point == "Unreserve" or event.code in ("Unschedulable", "UnschedulableAndUnresolvable", "Error"):
        return "given-back"
    return "waiting" if event.code == "Wait" else _AFTER.get(event.point, "")
