"""Coordinated leader election: the API servers choose among LeaseCandidates."""

from __future__ import annotations

from typing import Any

import pytest
from apiserver_lab import Lab

from orrery.client import ApiClient, CoordinatedElector
from orrery.kernel import SECOND, Address, Process, sleep

GROUP = "/apis/coordination.k8s.io"
LEASE = f"{GROUP}/v1/namespaces/kube-system/leases/demo"
CANDIDATES = f"{GROUP}/v1beta1/namespaces/kube-system/leasecandidates"


class Elections(Lab):
    """API servers with the feature gate, and components that want to lead."""

    def __init__(self) -> None:
        gate, version = "CoordinatedLeaderElection", "coordination.k8s.io/v1beta1"
        super().__init__(servers=2, features=frozenset((gate,)), versions=frozenset((version,)))
        self.leads: dict[str, int] = {}

    def join(self, name: str, version: str) -> None:
        async def main(process: Process) -> None:
            api = ApiClient(process, Address("cp-2", 6443), user=name, groups=("system:masters",))
            while True:  # a component that has lost starts again
                await CoordinatedElector(
                    api, "kube-system", "demo", version=version, on_started_leading=lambda: self._count(name)
                ).run()

        self.kernel.add_host(name, ip=f"10.0.1.{len(self.kernel.hosts)}").add_process("component", main)

    def _count(self, name: str) -> None:
        self.leads[name] = self.leads.get(name, 0) + 1

    def wait(self, seconds: int) -> None:
        self.run(sleep(seconds * SECOND))

    def lease(self) -> dict[str, Any]:
        spec: dict[str, Any] = self.ok("GET", LEASE)["spec"]
        return spec

    def holder(self) -> str:
        return str(self.lease()["holderIdentity"]).partition("_")[0]


def test_the_candidate_with_the_oldest_version_leads() -> None:
    lab = Elections()
    lab.join("new", "v1.37.0")
    lab.wait(10)
    assert lab.holder() == "new" and lab.lease()["strategy"] == "OldestEmulationVersion"
    lab.join("old", "v1.36.2")
    lab.wait(8)
    assert lab.lease()["preferredHolder"].startswith("old_") and lab.holder() == "new"
    lab.wait(40)
    assert lab.holder() == "old" and "preferredHolder" not in lab.lease()
    assert lab.leads == {"new": 1, "old": 1}


def test_another_candidate_follows_a_leader_that_is_gone() -> None:
    lab = Elections()
    lab.join("one", "v1.37.0")
    lab.wait(10)
    lab.join("two", "v1.37.0")
    lab.wait(10)
    assert lab.holder() == "one"
    lab.kernel.hosts["one"].crash()
    lab.wait(40)
    assert lab.holder() == "two"


@pytest.mark.integration
def test_old_candidates_are_deleted() -> None:
    lab = Elections()
    spec = {"leaseName": "demo", "binaryVersion": "1.37.0", "emulationVersion": "1.37.0"}
    lab.ok("POST", CANDIDATES, {"metadata": {"name": "a"}, "spec": {
        **spec, "strategy": "OldestEmulationVersion", "renewTime": "2025-12-31T00:00:00.000000Z",
    }})
    lab.wait(1900)
    assert lab.ok("GET", CANDIDATES)["items"] == []
