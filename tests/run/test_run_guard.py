"""An error in code that only displays the cluster never stops the run: it is logged and marked, and the display
is correct again afterwards."""

from __future__ import annotations

import functools
from collections.abc import Callable, Iterator
from typing import Any

import kube
import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config, parse
from orrery.kernel import DEFAULT_EPOCH_S, MILLISECOND
from orrery.records.consensus import QuorumRecord
from orrery.records.flows import Mark
from orrery.records.frames import Batch
from orrery.run.diagnosis.stalls.pending_work import PendingWork
from orrery.run.events.history import EventHistory
from orrery.run.facts.etcd.consensus import Consensus
from orrery.run.facts.etcd.election_timers import ElectionTimers
from orrery.run.facts.etcd.members import EtcdClusterView
from orrery.run.facts.etcd.quorum import Quorum
from orrery.run.facts.etcd.timing import TimingAdvice
from orrery.run.facts.interiors.etcd import EtcdMembers
from orrery.run.facts.machines.hosts import Machines
from orrery.run.facts.objects.stored import Objects
from orrery.run.facts.workloads.pods_and_nodes import Workloads
from orrery.run.guard import LONGEST_PAUSE, MAX_ERRORS, MAX_TRACEBACKS, ErrorGuard
from orrery.run.pace.controller import PaceController
from orrery.run.simulation import Simulation
from orrery.runner.process.live_run import LiveRun

pytestmark = pytest.mark.integration

WEB = kube.workload("Deployment", namespace="", replicas=3)

FAILING = (
    (EtcdClusterView, "_changed"), (Consensus, "_log_changed"), (Consensus, "_record"), (EtcdMembers, "_applied"),
    (Machines, "_component"), (Objects, "_put"), (Quorum, "_record"), (PendingWork, "_changed"),
    (ElectionTimers, "_update"), (TimingAdvice, "_update_timings"), (Workloads, "_changed"), (Workloads, "_pod"),
)


class PlantedErrors:
    """Errors in the methods of FAILING: each fails `times` in a row once it is armed."""

    def __init__(self, times: int) -> None:
        self.left = dict.fromkeys(FAILING, 0)
        self.times = times

    def arm(self) -> None:
        self.left = dict.fromkeys(FAILING, self.times)

    def wrap(self, place: tuple[type, str]) -> Callable[..., Any]:
        original = getattr(*place)

        @functools.wraps(original)
        def method(*arguments: Any, **named: Any) -> Any:
            if self.left[place]:
                self.left[place] -= 1
                raise ZeroDivisionError(f"planted in {original.__qualname__}")
            return original(*arguments, **named)

        return method


@pytest.fixture
def planted(monkeypatch: pytest.MonkeyPatch) -> Iterator[PlantedErrors]:
    planted = PlantedErrors(MAX_ERRORS + 2)
    for place in FAILING:
        monkeypatch.setattr(*place, planted.wrap(place))
    yield planted


def deployed(arm: Callable[[], object] = lambda: None) -> Simulation:
    simulation = Simulation(7, default_config().replace(dns_installed=False))
    driver = TerminalClient(simulation)
    simulation.actions.apply([WEB])
    for step in range(300):
        if step == 20:
            arm()
            driver.type("etcdctl member add m4 --peer-urls=http://127.0.0.1:24380")
        simulation.kernel.run_for(50 * MILLISECOND)
        simulation.store.drain()
    return simulation


@pytest.fixture(scope="module")
def whole() -> Simulation:
    """The same run without errors."""
    return deployed()


def test_failing_projections_do_not_stop_the_run_and_recover(
    whole: Simulation, planted: PlantedErrors, caplog: pytest.LogCaptureFixture
) -> None:
    harmed = deployed(planted.arm)
    assert [place for place, left in planted.left.items() if left == planted.times] == []
    assert harmed.kernel.trace.digest() == whole.kernel.trace.digest()
    seen, wanted = harmed.store.records, whole.store.records
    assert list(seen.keys() ^ wanted.keys()) == []
    # Timer records are sent only when they change much, so those may differ.
    others = [name for name in wanted if not name.startswith("timer/")]
    assert [name for name in others if seen[name] != wanted[name]] == []
    told = {mark.subject for mark in harmed.store.marks if mark.kind == "display-error"}
    assert told >= {"Consensus", "Workloads", "ElectionTimers", "Quorum"}
    assert "planted in Quorum._record" in caplog.text


def test_an_unstarted_member_is_shown_as_unstarted(whole: Simulation) -> None:
    quorum = whole.store.records["quorum"]
    assert isinstance(quorum, QuorumRecord)
    assert quorum.unstarted == ("http://127.0.0.1:24380",)
    assert [voter.state for voter in quorum.voters] == ["running", "running", "running", "unstarted"]
    assert "Unstarted: http://127.0.0.1:24380" in quorum.say.en
    assert "127.0.0.1" not in whole.kernel.hosts
    driver = TerminalClient(whole)
    rows = driver.run("etcdctl member list -w table").splitlines()
    assert [row.split("|")[2].strip() for row in rows[3:-1]].count("unstarted") == 1
    status = driver.run("etcdctl endpoint status --cluster")
    assert status.count("https://10.0.0.") == 3, status


def test_invalid_values_under_registry_keys_cause_no_display_errors(whole: Simulation) -> None:
    driver = TerminalClient(whole)
    driver.run("etcdctl put /registry/pods/default/x hello")
    driver.run("etcdctl put /registry/minions/worker-1 5")
    whole.store.drain()
    assert "node/worker-1" not in whole.store.records
    assert "node/worker-2" in whole.store.records
    assert [mark.subject for mark in whole.store.marks if mark.kind == "display-error"] == []


def test_etcdctl_changes_an_object_but_refuses_to_make_it_invalid(whole: Simulation) -> None:
    driver, key = TerminalClient(whole), "/registry/minions/worker-2"
    edit = f"etcdctl get {key} --print-value-only | jq -c '.spec.unschedulable=%s' | etcdctl put {key}"
    assert "not simulated" in driver.run(edit % '"many"')
    assert driver.run(edit % "true").strip() == "OK"
    assert "SchedulingDisabled" in driver.run("kubectl get node worker-2")


def test_a_live_run_continues_when_the_code_around_it_fails(monkeypatch: pytest.MonkeyPatch) -> None:
    """Fails: the event history, the pace controller, one frame, and a mark that cannot be encoded."""

    def broken(*arguments: Any) -> Any:
        raise ZeroDivisionError("planted")

    monkeypatch.setattr(EventHistory, "_on_event", broken)
    monkeypatch.setattr(PaceController, "_fitting_rate", broken)
    config = parse("apiVersion: orrery.dev/v1\nkind: Cluster\ncontrolPlanes: 1\nworkers: 1\n")
    live_run = LiveRun(1, config, epoch_s=DEFAULT_EPOCH_S)
    live_run.audience.count_viewers(1)
    sent: list[Batch] = []
    live_run.batches.listeners.append(lambda kept: sent.append(Batch.model_validate_json(kept.text)))
    begun_ns, play = live_run.kernel.now_ns, live_run.play
    frames = [0]

    def frame(wall_s: float) -> None:
        frames[0] += 1
        if frames[0] == 1:
            raise ZeroDivisionError("planted")
        unreadable = Mark(id=10_000 + frames[0], t_ns=0, kind="deploy", flow=0, subject="\ud800", prominent=False)
        live_run.store.mark(unreadable)
        play(wall_s)

    monkeypatch.setattr(live_run, "play", frame)

    wanted = {"EventHistory", "a frame", "a record", "the pace"}

    def marked() -> set[str]:
        return {mark.subject for batch in sent for mark in batch.marks}

    for _ in range(1_000):
        live_run.store.guard.call_always("a frame", live_run.play, 0.01, otherwise=None)
        if wanted <= marked():
            break
    assert wanted <= marked()
    assert live_run.kernel.now_ns > begun_ns
    assert "\ud800" not in marked()


def test_a_part_that_keeps_failing_is_called_less_often(caplog: pytest.LogCaptureFixture) -> None:
    told: list[str] = []
    calls = [0]

    def broken() -> None:
        calls[0] += 1
        raise KeyError("always")

    guard = ErrorGuard(told.append)
    looks = 4 * LONGEST_PAUSE
    for _ in range(looks):
        guard.rebuild_due()
        guard.call("part", broken, otherwise=None)
    assert calls[0] < 16 * MAX_ERRORS
    assert len(told) < 8
    assert len(caplog.records) < MAX_TRACEBACKS + 8


def test_a_failed_part_is_rebuilt_and_works_again() -> None:
    guard = ErrorGuard(lambda part: None)
    assert guard.call("part", lambda: 1 // 0, otherwise=7) == 7
    rebuilt = [part for _ in range(3) for part in guard.rebuild_due()]
    assert rebuilt == ["part"]
    assert guard.call("part", lambda: 1, otherwise=7) == 1
