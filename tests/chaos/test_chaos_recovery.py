"""A cluster recovers after components were killed, hung or disconnected. `orrery chaos` tries all combinations."""

from itertools import cycle

import pytest
from apart import booted

from orrery.chaos.cluster.world import ClusterWorld
from orrery.chaos.profiles import case_for
from orrery.chaos.recovery.add_ons import ADD_ONS, AddOnTrial
from orrery.chaos.recovery.cases import CASES, RecoveryCase
from orrery.chaos.recovery.trial import COMPONENTS, KINDS, RecoveryTrial
from orrery.cli.application import run

pytestmark = pytest.mark.integration


def case(text, only_one=False):
    return RecoveryCase(tuple(tuple(each.split()) for each in text.split(", ")), only_one)


# Every component fails once, and every kind of fault occurs several times.
SAMPLE = [
    case("etcd killed, kube-scheduler hung, kube-controller-manager disconnected", only_one=True),
    case("kube-apiserver hung, kubelet killed"),
    case("kube-proxy disconnected, kindnetd killed, coredns hung"),
    case("containerd hung, registry killed"),
    case("csi-node killed, csi-controller hung, load-balancer disconnected"),
    RecoveryCase(tuple(zip(list(ADD_ONS)[:4], cycle(KINDS)))),
    RecoveryCase(tuple(zip(list(ADD_ONS)[4:], cycle(KINDS)))),
]
HAVE_FAILED = [
    case("metrics-server hung, etcd disconnected"),  # the API servers cannot write that it is unavailable
]


@pytest.mark.parametrize("faults", SAMPLE + HAVE_FAILED, ids=str)
def test_the_cluster_recovers(faults):
    trial = booted(AddOnTrial if faults.needs_add_ons else RecoveryTrial)
    assert trial.recovers(faults.faults, only_one=faults.only_one) == []


def test_the_table_and_the_sample_have_every_component():
    world = ClusterWorld(1)
    names = {process.name for process in world.cluster.processes if process.host.role != "client"}
    assert [name for name in names if not name.startswith(tuple(COMPONENTS))] == []
    assert {component for each in SAMPLE for component, _ in each.faults} == {*COMPONENTS, *ADD_ONS}


def test_consecutive_seeds_cover_every_case(capsys):
    assert run(["chaos", "--help"]) == 0
    assert f"Any {len(set(CASES)):,} consecutive seeds" in capsys.readouterr().out
    assert {case_for(seed, CASES[:50]) for seed in range(977, 1027)} == set(CASES[:50])


def test_a_cluster_that_does_not_recover_fails_the_search(capsys, monkeypatch):
    monkeypatch.setattr("orrery.chaos.recovery.trial.RECOVERY_S", 60)
    monkeypatch.setattr("orrery.chaos.recovery.trial.FAULT_S", 5)
    monkeypatch.setattr("orrery.chaos.recovery.trial.IMAGE", "nginx:no-such-tag")
    monkeypatch.setattr("orrery.chaos.recovery.profile.CASES", [case("kube-proxy killed")])
    assert run(["chaos", "--profile", "recovery", "--members", "1", "--first", "3", "--seeds", "1"]) == 1
    printed = capsys.readouterr().out
    assert "seed 3: Recovery: with kube-proxy killed: " in printed and "before any fault" not in printed
    assert "to reproduce: orrery chaos --profile recovery --members 1 --first 3 --seeds 1" in printed
