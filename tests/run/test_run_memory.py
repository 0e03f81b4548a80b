"""A run keeps next to nothing of a read, and nothing of a component that has ended."""

import gc
from collections.abc import Sequence

import pytest

from orrery.apiserver.server import ApiServer
from orrery.cluster import default_config
from orrery.etcd.disk.storage import Recovered
from orrery.etcd.member import EtcdMember
from orrery.etcd_api.calls import CallListener, CallMetadata
from orrery.kernel import SECOND
from orrery.kernel.packed_list import CHUNK
from orrery.run.events import history
from orrery.run.events.history import EventHistory
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.measures

GET_A = ("cp-1", "/etcdserverpb.KV/Range", b"\n\x02/a")


def _objects() -> int:
    gc.collect()
    return len(gc.get_objects())


def _instances[T](kind: type[T], others: Sequence[object] = ()) -> list[T]:
    """The living objects of a type but `others`, which earlier tests have left."""
    gc.collect()
    return [found for found in gc.get_objects() if type(found) is kind and not any(found is other for other in others)]


@pytest.mark.integration
def test_reads_by_etcd_clients_leave_no_objects_behind(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(history, "UNPACKED", CHUNK)
    monkeypatch.setattr(history, "BACKGROUND_KEPT", CHUNK)
    simulation = Simulation(1, default_config())
    recorder = EventHistory(simulation.kernel)
    ended: list[str] = []
    listener = CallListener(lambda item: None, lambda code, text: ended.append(code))

    def growth(*, reading: bool) -> int:
        """In ten seconds, the period in which the cluster renews its Leases."""
        before = _objects()
        for _ in range(1_000):
            for _ in range(3 * reading):
                simulation.etcd_calls.call(*GET_A, CallMetadata(), listener)
            simulation.kernel.run_for(SECOND // 100)
            simulation.store.drain()
        return _objects() - before

    growth(reading=True)
    idle = max(0, growth(reading=False))  # it is negative if the history has packed a chunk meanwhile
    assert growth(reading=True) - idle < 500, "a read leaves less than one object"
    assert ended == ["OK"] * 6_000 and len(simulation.kernel.inbox.inputs) == 6_000
    assert recorder.counts["InputTaken"] == 6_000, "the history still has every read"


@pytest.mark.integration
def test_components_that_are_down_keep_nothing_of_those_they_were_connected_to() -> None:
    others = [*_instances(ApiServer), *_instances(EtcdMember)]
    simulation = Simulation(1, default_config())
    simulation.actions.fault("crash-process", component="cp-1/kube-controller-manager")  # a client of an API server
    for host in ("cp-1", "cp-2", "cp-3"):
        for name in ("kube-apiserver", "etcd"):  # the server, then its own server
            simulation.actions.fault("crash-process", component=f"{host}/{name}")
            simulation.kernel.run_for(2 * SECOND)
            simulation.actions.fault("restart-process", component=f"{host}/{name}")
            simulation.kernel.run_for(20 * SECOND)
    simulation.kernel.run_for(300 * SECOND)  # the longest timer that the old ones have set
    assert len(_instances(ApiServer, others)) == len(_instances(EtcdMember, others)) == 3


@pytest.mark.integration
def test_a_restarted_etcd_member_keeps_one_copy_of_its_saved_state() -> None:
    others = _instances(Recovered)
    simulation = Simulation(1, default_config())
    simulation.actions.fault("crash-process", component="cp-1/etcd")
    simulation.actions.fault("restart-process", component="cp-1/etcd")
    simulation.kernel.run_for(20 * SECOND)
    assert not _instances(Recovered, others)


@pytest.mark.integration
def test_components_that_crashed_leave_no_objects_behind() -> None:
    simulation = Simulation(1, default_config())

    def crash_all() -> int:
        for component in ("cp-1/etcd", "cp-2/kube-apiserver", "cp-3/kube-controller-manager", "worker-1/kubelet"):
            simulation.actions.fault("crash-process", component=component)
            simulation.kernel.run_for(2 * SECOND)
            simulation.actions.fault("restart-process", component=component)
        simulation.kernel.run_for(20 * SECOND)
        simulation.store.drain()
        return _objects()

    crash_all()
    first, *_, last = [crash_all() for _ in range(4)]
    assert last < 1.1 * first, "the state of a dead etcd member alone would be more"
