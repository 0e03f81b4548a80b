"""The pace controller with a simulated wall clock: what gets the focus, and that time always advances."""

from collections.abc import Callable, Iterator

import pytest
from aetcd.rpc import rpc_pb2
from terminal_client import default_run

from orrery.etcd_api.calls import CallListener, CallMetadata
from orrery.kernel import SECOND
from orrery.machinery.resources import CONFIGMAPS
from orrery.run.pace.controller import CATCH_UP, MAX_BEHIND_S, PaceController
from orrery.teaching.scenes import api, manifests, state

pytestmark = pytest.mark.integration

FRAME_S = 0.025
ALL = CONFIGMAPS.path("default")


class PacedCluster:
    """Watches a cluster on a machine that always keeps up."""

    def __init__(self) -> None:
        self.world = default_run()
        self.wall_s = 0.0
        self.pace = PaceController(self.world.kernel, self.world.store, self.world.projections, lambda: self.wall_s)

    @property
    def now_s(self) -> float:
        return self.world.kernel.now_ns / SECOND

    def watch(self, wall_s: float, look: Callable[[], object] = lambda: None) -> None:
        """Lets wall time pass; calls `look` whenever virtual time has."""
        end_s = self.wall_s + wall_s
        while self.wall_s < end_s:
            for _ in self.pace.advance(FRAME_S, 1.0):
                look()
            self.world.store.drain()
            self.wall_s += FRAME_S

    def watch_until(self, reached: Callable[[], object], most_s: float) -> float:
        """Gives the wall seconds that it took."""
        begun_s = self.wall_s
        while not reached():
            assert self.wall_s - begun_s < most_s, f"not reached within {most_s} wall seconds"
            self.watch(FRAME_S)
        return self.wall_s - begun_s


@pytest.fixture
def paced() -> Iterator[PacedCluster]:
    yield PacedCluster()


def test_a_client_that_retries_at_once_does_not_keep_etcd_from_recovering(paced: PacedCluster) -> None:
    world = paced.world
    members = state.components(world, "etcd")[:2]
    for member in members:
        world.actions.fault("crash-process", component=member)

    def write() -> bool:
        if "write" not in world.notes or api.code(world, "write") >= 400:
            api.send(world, "write", "POST", ALL, manifests.config_map("again", color="red"))
        return api.code(world, "write") == 201

    write()
    paced.watch_until(lambda: api.code(world, "write") >= 500, 30.0)
    for member in members:
        world.actions.fault("restart-process", component=member)
    paced.watch_until(write, 30.0)


def test_a_retry_is_shown_again_only_after_it_succeeded(paced: PacedCluster) -> None:
    world = paced.world

    def create() -> int:
        api.send(world, "write", "POST", ALL, manifests.config_map("twice", color="red"))
        paced.watch_until(lambda: api.code(world, "write"), 30.0)
        return api.code(world, "write")

    told = []
    for expected in (201, 409, 409):
        assert create() == expected
        told.append(paced.pace.focus)
    assert told[0] != told[1] == told[2], "the same request, refused before, must leave the focus where it is"


def test_a_repeated_successful_request_gets_the_focus_again(paced: PacedCluster) -> None:
    told = []
    for _ in range(2):
        paced.world.etcd_calls.call(
            "cp-1",
            "/etcdserverpb.KV/Put",
            rpc_pb2.PutRequest(key=b"/a", value=b"1").SerializeToString(),
            CallMetadata(),
            CallListener(lambda message: None, lambda code, text: None),
        )
        paced.watch(3.0)
        told.append(paced.pace.focus)
    assert told[0] != told[1]


def _create(paced: PacedCluster, name: str) -> float:
    """The wall seconds after which a real client gets its answer."""
    api.send(paced.world, name, "POST", ALL, manifests.config_map(name, color="red"))
    waiting = paced.pace.patience.wait()
    took_s = paced.watch_until(lambda: api.code(paced.world, name), 30.0)
    waiting.end()
    assert api.code(paced.world, name) == 201
    return took_s


def test_a_watched_client_request_is_slowed_down_but_answered_in_time(paced: PacedCluster) -> None:
    assert 1.0 < _create(paced, "first") < 3.0
    assert _create(paced, "right-after") < 1.0, "the requests of one command share the client's patience"
    paced.watch(5.0)
    assert 1.0 < _create(paced, "later") < 3.0


def test_time_slows_down_again_after_a_waiting_client_is_answered(paced: PacedCluster) -> None:
    _create(paced, "first")
    paced.watch(1.0)
    paced.world.actions.apply([manifests.config_map("of-the-page", color="red")])
    begun_s = paced.now_s
    paced.watch(2.0)
    assert paced.now_s - begun_s < 0.1


def test_without_viewers_time_is_real_and_clients_are_answered_at_once(paced: PacedCluster) -> None:
    paced.pace.watched = False
    assert _create(paced, "first") < 0.2
    paced.world.actions.apply([manifests.deployment("web", replicas=3)])
    begun_s = paced.now_s
    paced.watch(4.0)
    assert paced.now_s - begun_s == pytest.approx(4.0, abs=0.1)
    paced.pace.mode, paced.pace.factor = "real-time", 0.01
    paced.watch(1.0)
    assert paced.now_s - begun_s == pytest.approx(5.0, abs=0.1)


def test_time_stays_slow_enough_for_clients_that_renew_a_lease(paced: PacedCluster) -> None:
    paced.world.actions.fault("crash-host", host="worker-1")  # missed after 40 seconds, which time runs through
    paced.pace.patience.keeping_alive = 1
    begun_s = paced.now_s
    paced.watch(5.0)
    assert 5.0 < paced.now_s - begun_s <= 10.1
    paced.pace.patience.keeping_alive = 0
    paced.watch(2.0)
    assert paced.now_s - begun_s > 40.0


def test_the_clock_advances_during_a_constant_stream_of_writes(paced: PacedCluster) -> None:
    """Every write differs, and the next begins when the last is answered: there is always something to show."""
    world = paced.world
    count = 0

    def write() -> None:
        nonlocal count
        if "write" not in world.notes or api.code(world, "write"):
            count += 1
            path = CONFIGMAPS.path("default", f"many-{count}")
            api.send(world, "write", "PUT", path, manifests.config_map(f"many-{count}", color="red"))

    passed: list[float] = []
    for _ in range(3):
        begun_s = paced.now_s
        paced.watch(20.0, write)
        passed.append(paced.now_s - begun_s)
    assert passed[0] < 1.0, "the first of them are shown hop by hop"
    assert sum(passed) >= (60.0 - MAX_BEHIND_S) / CATCH_UP


def test_a_crashed_api_server_does_not_fast_forward_time(paced: PacedCluster) -> None:
    """Its static Pod is not Ready for as long as nobody starts it again: there is nothing to wait for."""
    paced.world.actions.fault("crash-process", component="cp-3/kube-apiserver")
    begun_s = paced.now_s
    paced.watch(60.0)
    assert paced.now_s - begun_s < 90.0


def test_an_outage_under_load_is_slow_enough_to_watch(paced: PacedCluster) -> None:
    world, paced.pace.watched = paced.world, False
    load = {"command": ["sh", "-c", "while sleep 1; do wget -q -O- http://web; done"]}
    world.actions.apply([
        manifests.pod("web", nodeName="worker-2"), manifests.service("web"),
        manifests.pod("load", image="busybox:1.36", container=load, nodeName="worker-1"),
    ])
    world.kernel.run_for(40 * SECOND)
    assert not world.projections.load.is_disturbed(world.kernel.now_ns)
    world.actions.fault("crash-host", host="worker-2")
    world.kernel.run_for(5 * SECOND)
    begun_s, paced.pace.watched = paced.now_s, True
    assert paced.watch_until(lambda: paced.now_s > begun_s + 30, 60) > 4
    paced.watch_until(lambda: paced.now_s > begun_s + 80, 60)
    assert 2 < paced.watch_until(lambda: paced.now_s > begun_s + 200, 60) < 8, "the wait for the eviction is short too"
    paced.pace.watched = False
    world.actions.delete("pods", "default", "load")
    world.kernel.run_for(70 * SECOND)
    assert not world.projections.load.is_disturbed(world.kernel.now_ns), "without the load, time may pass fast again"


def test_in_real_time_each_step_of_a_story_ends_a_segment_so_that_it_has_its_own_records(paced: PacedCluster) -> None:
    world, pace = paced.world, paced.pace
    _ = world.history  # stories need the causes of events
    pace.mode, pace.factor, pace.pages_tell = "real-time", 60.0, True
    world.actions.apply([manifests.pod("web")])
    ends_ns: list[int] = []
    paced.watch(0.5, lambda: ends_ns.append(world.kernel.now_ns))
    story = world.projections.stories.latest
    assert story.state == "done" and len(story.steps) > 4
    assert [step.text.key for step in story.steps if step.time_ns not in ends_ns] == []
