"""What a run does besides simulating costs the same for a Pod, however many others there are."""

from typing import Any

import orjson
import pytest
from call_count import calls_in

from orrery.etcd.events import EtcdApplied
from orrery.kernel import Cause, Kernel, LogLine, packed_list
from orrery.node.proxy.rules import build_rules
from orrery.run.events.history import UNPACKED, EventHistory
from orrery.run.facts.causal.log import CausalFact, FactLog
from orrery.run.facts.objects.stored import Objects
from orrery.run.facts.workloads.applications import Applications
from orrery.run.record_store import RecordStore

pytestmark = pytest.mark.measures


def service(name: str, ip: str = "10.96.0.9") -> dict[str, Any]:
    spec = {"selector": {"app": name}, "clusterIP": ip, "ports": [{"port": 80}]}
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name, "namespace": "default"}, "spec": spec}


def test_a_fact_is_found_behind_an_event_without_unpacking_its_causes(monkeypatch: pytest.MonkeyPatch) -> None:
    kernel, log = Kernel(1), FactLog()
    log.causes = EventHistory(kernel)
    events = [LogLine(source="a", level="info", text="") for _ in range(2 * UNPACKED)]
    for number, event in enumerate(events):
        kernel.cause = Cause(1, events[number - 100].id if number >= 100 else 0)
        kernel.trace.emit(event)
    fact = log.add(CausalFact("created", "pod:a", "", ""), events[0], None)
    monkeypatch.setattr(packed_list, "unpack", lambda chunk: pytest.fail("a chunk was unpacked"))
    assert log.behind(events[8_000]) is fact and log.behind(events[8_001]) is None


def test_the_record_of_a_service_visits_only_its_own_pods() -> None:
    store = RecordStore()
    objects = Objects(store)
    Applications(store, objects)
    revisions = iter(range(1, 1_000))

    def put(key: str, obj: dict[str, Any]) -> None:
        puts = [(key, orjson.dumps(obj).decode(), 1, 1)]
        objects.handlers()[EtcdApplied](EtcdApplied(
            member="a", index=0, term=0, revision=next(revisions), puts=puts, deletes=[], quiet=False
        ))

    def add_pod(name: str, app: str) -> None:
        metadata = {"name": name, "namespace": "default", "uid": name, "labels": {"app": app}}
        put(f"/registry/pods/default/{name}", {"kind": "Pod", "metadata": metadata})
        store.settle()

    work = []
    for number in range(40):
        name = f"app-{number}"
        put(f"/registry/services/specs/default/{name}", service(name))
        store.settle()
        work.append(calls_in(lambda name=name: add_pod(f"{name}-1", name)))
    assert store.records["app/default/Service/app-39"].pods == ("app-39-1",)
    assert work[-1] <= work[2]


def test_kube_proxy_builds_only_the_rules_of_services_that_have_changed() -> None:
    built: dict[str, Any] = {}
    kept, gone, moved = service("kept", "10.96.0.1"), service("gone", "10.96.0.2"), service("moved", "10.96.0.3")
    before = build_rules([kept, gone, moved], [], "worker-1", built=built)
    endpoints = {
        "metadata": {"namespace": "default", "labels": {"kubernetes.io/service-name": "moved"}}, "addressType": "IPv4",
        "ports": [{"port": 80, "protocol": "TCP"}], "endpoints": [{"addresses": ["10.244.0.7"]}],
    }
    after = build_rules([kept, moved], [endpoints], "worker-1", built=built)
    assert after == build_rules([kept, moved], [endpoints], "worker-1") and after.services["default/moved"].jumps
    assert after.services["default/kept"] is before.services["default/kept"] and len(built) == 2
