"""The records behind the stage's sentence about load, its cloud controllers and its labels of nodes."""

import pytest

from orrery.cluster.load import parse
from orrery.kernel import MILLISECOND, SECOND, Kernel
from orrery.node.events import RequestEnded
from orrery.records.machines import ComponentRecord
from orrery.records.workloads import LoadRecord, NodeRecord
from orrery.run.facts.traffic.load import RequestLoad
from orrery.run.record_store import RecordStore
from orrery.run.simulation import Simulation

CLOUD = "{apiVersion: orrery.dev/v1, kind: Cluster, cloud: {}, workers: [{name: a}, {name: b, os: windows}]}"


def test_repeated_requests_are_load_and_a_single_one_is_not() -> None:
    kernel, store = Kernel(1), RecordStore()
    handle = RequestLoad(store).handlers()[RequestEnded]

    def request_after(wait_ns: int) -> list[object]:
        kernel.run_for(wait_ns)
        event = RequestEnded(server="web", outcome="ok", duration_ns=1)
        event.time_ns = kernel.now_ns
        handle(event)
        return [change.record for change in store.drain().changes]

    assert request_after(0) == []
    assert request_after(10 * SECOND) == []
    assert request_after(SECOND) == [LoadRecord(server="web", until_ns=16 * SECOND)]
    assert request_after(100 * MILLISECOND) == [], "at most one change a second"
    assert request_after(900 * MILLISECOND) == [LoadRecord(server="web", until_ns=17 * SECOND)]


@pytest.mark.integration
def test_one_cloud_controller_manager_leads_and_nodes_name_their_system() -> None:
    store = Simulation(7, parse(CLOUD)).store
    store.drain()
    records = store.records.values()
    managers = [r.leader for r in records if isinstance(r, ComponentRecord) and r.name == "cloud-controller-manager"]
    assert (managers.count(True), managers.count(False)) == (1, 2)
    systems = {r.name: r.os for r in records if isinstance(r, NodeRecord)}
    assert (systems["a"], systems["b"]) == ("linux", "windows")
