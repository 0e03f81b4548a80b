"""A presenter breaks something in the middle of a scene. Before the scene continues, that is repaired."""

from orrery.kernel import MINUTE
from orrery.kernel.faults import find_fault, undo_of
from orrery.records.machines import FaultRecord
from orrery.run.actions.user_actions import UserActions
from orrery.teaching.scenes import state
from orrery.teaching.scenes.scene import SceneRun

LONGEST_RECOVERY_NS = 3 * MINUTE


class Interruption:
    """Remembers what worked when it began."""

    def __init__(self, run: SceneRun, actions: UserActions) -> None:
        self._run = run
        self._actions = actions
        self._faults = {fault.id for fault in run.projections.active_faults.present()}
        self._working = _working(run)
        self._late_ns = 0
        self.is_repaired = False

    def repair(self) -> None:
        """Undoes the faults that have come since."""
        self._late_ns = self._run.kernel.now_ns + LONGEST_RECOVERY_NS
        self.is_repaired = True
        known = set(self._faults)
        while (fault := self._new_fault(known)) is not None:  # one at a time: a host's repair also starts its processes
            known.add(fault.id)
            name, arguments = undo_of(fault.fault, find_fault(fault.fault).read(fault.arguments))
            self._actions.fault(name, **arguments)

    def is_over(self) -> bool:
        """Whether all that worked before works again, or has had its time."""
        return self.is_repaired and (
            self._working <= _working(self._run) or self._run.kernel.now_ns >= self._late_ns
        )

    def _new_fault(self, known: set[str]) -> FaultRecord | None:
        present = self._run.projections.active_faults.present()
        return next((each for each in present if each.id not in known), None)


def _working(run: SceneRun) -> set[str]:
    leaders = {name for name in ("kube-scheduler", "kube-controller-manager") if state.leader_of(run, name)}
    nodes = {node for node in state.workers(run) if state.node_readiness(run, node) == "True"}
    return leaders | nodes | ({"etcd"} if state.etcd_leader(run) else set())
