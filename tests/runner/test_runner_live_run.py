"""A live run: its pace, the batches sent to pages, and the same trace at any pace."""

from collections.abc import Callable

import pytest
from apart import booted
from run_viewer import POD, RunViewer

from orrery.cluster import default_config
from orrery.kernel import SECOND, Kernel, MessageReceived, MessageSent, localized
from orrery.records.frames import Batch
from orrery.records.workloads import PodRecord
from orrery.run.actions.user_actions import ResponseHandler
from orrery.run.simulation import Simulation
from orrery.runner.clients.kubernetes_requests import KubernetesRequests
from orrery.runner.process.calls import OpenCall
from orrery.runner.process.protocol import RunSettings
from orrery.teaching.scenes import ScenePlayer, manifests
from orrery.teaching.scenes.scene import Do, Scene, Wait


def _solo_ready(seat: RunViewer) -> bool:
    return "default/solo" in seat.marks("pod-running")


@pytest.mark.integration
def test_a_live_run_starts_with_a_ready_cluster() -> None:
    seat = booted(RunViewer)
    nodes = [r for r in seat.snapshot.records if r.type == "node"]
    assert {n.name: n.ready for n in nodes} == dict.fromkeys(seat.live_run.config.node_names, "True")
    assert seat.snapshot.marks == () and not [r for r in seat.snapshot.records if r.type == "flow"]
    leaders = [r.id for r in seat.snapshot.records if r.type == "component" and r.leader]
    assert [name.partition("/")[2] for name in sorted(leaders, key=lambda n: n.partition("/")[2])] == [
        "etcd", "kube-controller-manager", "kube-scheduler",
    ]
    assert {r.role for r in seat.snapshot.records if r.type == "host"} == {
        "client", "load-balancer", "control-plane", "worker", "outside",
    }


def test_a_client_that_gives_up_while_the_clock_is_paused_is_no_error() -> None:
    run = booted(RunViewer).live_run
    run.pace.pause()
    call = OpenCall(1, {}, "", lambda data: None)
    KubernetesRequests(run).serve(call)
    assert run.audience.waiting_requests == 1
    call.on_cancel()
    assert run.audience.waiting_requests == 0


def test_a_client_that_has_waited_for_a_vote_is_told_so(monkeypatch: pytest.MonkeyPatch) -> None:
    run, sent = booted(RunViewer).live_run, []
    run.configure(RunSettings(is_frozen=True))
    monkeypatch.setattr("orrery.runner.clients.kubernetes_requests.MAX_PAUSED_S", 0)
    asked = {"method": "GET", "path": "/api", "query": "", "headers": {}, "body": b""}
    KubernetesRequests(run).serve(OpenCall(1, asked, "", sent.append))
    assert b"while the class votes" in b"".join(sent)


@pytest.mark.integration
def test_an_idle_cluster_runs_in_real_time() -> None:
    seat = booted(RunViewer)
    seat.play(4.0)  # CoreDNS is ready then
    before_ns = seat.live_run.kernel.now_ns
    seat.play(3.0)
    assert 2.9 * SECOND < seat.live_run.kernel.now_ns - before_ns < 3.2 * SECOND


@pytest.mark.integration
def test_the_clock_slows_down_only_for_visible_pages() -> None:
    seat = booted(RunViewer)
    live_run = seat.live_run

    def passed_s(name: str) -> float:
        """Virtual seconds that pass in one wall second after a write."""
        live_run.actions.apply([manifests.config_map(name, color="red")])
        before_ns = live_run.kernel.now_ns
        seat.play(1.0)
        return (live_run.kernel.now_ns - before_ns) / SECOND

    assert passed_s("seen") < 0.1
    live_run.audience.count_viewers(1, hidden=1)
    assert passed_s("in-the-background") == pytest.approx(1.0, abs=0.1)
    live_run.audience.count_viewers(1)
    assert passed_s("seen-again") < 0.1
    live_run.audience.count_viewers(0)
    assert passed_s("alone") == pytest.approx(1.0, abs=0.1)


@pytest.mark.integration
def test_a_write_gets_the_focus_and_its_messages_are_slow_enough_to_watch() -> None:
    seat = booted(RunViewer)
    seat.control(action="mode", mode="cinematic", every_message=True)
    flow = seat.live_run.actions.apply([POD])
    seat.live_run.tick(0.025)
    assert seat.live_run.pace.focus == flow
    seat.play_until(lambda: _solo_ready(seat))
    hops = [m for batch in seat.batches for m in batch.messages if m.flow == flow and not m.quiet]
    assert len(hops) > 30
    for message in hops[:20]:
        shown_ms = sum(
            batch.stretch.wall_ms * overlap(batch, message.sent_ns, message.arrives_ns) for batch in seat.batches
        )
        assert 240 <= shown_ms <= 1500, (message.kind, message.source, shown_ms)


def overlap(batch: Batch, begin_ns: int, end_ns: int) -> float:
    """The share of a batch's time span that lies between two times."""
    stretch = batch.stretch
    length_ns = stretch.to_ns - stretch.from_ns
    if length_ns <= 0:
        return 0.0
    return max(0, min(end_ns, stretch.to_ns) - max(begin_ns, stretch.from_ns)) / length_ns


def _webs(seat: RunViewer) -> list[PodRecord]:
    return [r for r in seat.live_run.store.records.values() if isinstance(r, PodRecord) and r.name.startswith("web-")]


@pytest.mark.integration
def test_the_pods_of_a_crashed_worker_are_replaced_within_40_wall_seconds() -> None:
    seat = booted(RunViewer)
    seat.live_run.actions.apply([manifests.deployment("web", replicas=3)])
    seat.play_until(lambda: sum(each.startswith("default/") for each in seat.marks("pod-running")) == 3)
    worker = str(_webs(seat)[0].node)
    seat.live_run.actions.fault("crash-host", host=worker)
    begun_ns = seat.live_run.kernel.now_ns
    seat.play(0.5)
    assert seat.record(f"node/{worker}")["ready"] == "True"  # Kubernetes has not noticed the crash yet
    assert all(pod.actual == "off" for pod in _webs(seat) if pod.node == worker)

    def replaced() -> bool:
        pods = [pod for pod in _webs(seat) if pod.node != worker]
        return len(pods) == 3 and all(pod.ready for pod in pods)

    assert seat.play_until(replaced) < 40
    assert seat.live_run.kernel.now_ns - begun_ns > 300 * SECOND, "eviction waits for the toleration"


@pytest.mark.integration
def test_messages_to_a_hung_process_do_not_stop_cinematic_time() -> None:
    seat = booted(RunViewer)
    for worker in (1, 2, 3, 4):
        seat.live_run.actions.fault("hang-process", component=f"worker-{worker}/containerd")
    seat.live_run.actions.apply([POD])
    begun_ns = seat.live_run.kernel.now_ns
    seat.play_until(lambda: seat.live_run.kernel.now_ns - begun_ns > 60 * SECOND, wall_s=60.0)


@pytest.mark.integration
def test_preparation_steps_of_a_scene_run_fast() -> None:
    seat = booted(RunViewer)
    text = localized("This prepares.")
    steps = (Do("apply", lambda world: world.actions.apply([POD])),
             Wait("it runs", lambda world: _solo_ready(seat), aside=True))
    seat.live_run.player = ScenePlayer(Scene("prepares", text, text, steps), seat.live_run, seat.live_run.clock.now_s)
    assert seat.play_until(lambda: _solo_ready(seat)) < 10


def _uid(seat: RunViewer) -> str:
    seat.live_run.store.settle()
    return next(r.uid for r in seat.live_run.store.records.values() if r.type == "pod" and r.name == "solo")


@pytest.mark.integration
def test_every_traced_message_is_shown_with_the_same_data() -> None:
    seat = booted(RunViewer)
    flow = seat.live_run.actions.apply([POD])
    seat.play_until(lambda: _solo_ready(seat))
    traced = {e.message: e for e in seat.events if isinstance(e, MessageSent) and e.flow == flow and not e.quiet}
    shown = {m.id: m for batch in seat.batches for m in batch.messages if m.flow == flow and not m.quiet}
    assert shown.keys() == traced.keys()
    for number, message in shown.items():
        event = traced[number]
        assert (message.source, message.target, message.sent_ns, message.arrives_ns) == (
            event.source, event.target, event.time_ns, event.arrives_ns
        )


def test_a_paused_run_stands_still_and_a_step_delivers_one_message_of_the_focused_flow() -> None:
    seat = booted(RunViewer)
    seat.control(action="pause")
    at_ns = seat.live_run.kernel.now_ns
    seat.play(1.0)
    assert seat.live_run.kernel.now_ns == at_ns
    seat.live_run.actions.apply([POD])
    for number in range(1, 6):
        seat.control(action="step", step="message")
        seat.play_until(lambda: not seat.live_run.pace.running)
        sent = {e.message for e in seat.events if isinstance(e, MessageSent) and e.flow and not e.quiet}
        arrived = [e for e in seat.events if isinstance(e, MessageReceived) and e.message in sent]
        assert len(arrived) == number


@pytest.mark.integration
def test_a_step_to_the_next_milestone_ends_at_a_mark() -> None:
    seat = booted(RunViewer)
    seat.control(action="pause")
    seat.live_run.actions.fault("crash-process", component=str(seat.live_run.projections.consensus.leader))
    before = len(seat.marks("leader"))
    for _ in range(4):
        seat.control(action="step", step="milestone")
        seat.play_until(lambda: not seat.live_run.pace.running)
        if len(seat.marks("leader")) > before:
            break
    assert len(seat.marks("leader")) == before + 1 and seat.live_run.pace.paused


@pytest.mark.integration
@pytest.mark.parametrize(("kind", "at_most_s"), [("event", 2), ("message", 2), ("milestone", 61)])
def test_a_step_ends_even_when_nothing_happens(kind: str, at_most_s: int) -> None:
    seat = booted(RunViewer)
    seat.live_run.actions.apply([POD])
    seat.play_until(lambda: _solo_ready(seat))
    seat.play(3.0)
    seat.control(action="pause")
    from_ns = seat.live_run.kernel.now_ns
    seat.control(action="step", step=kind)
    seat.play_until(lambda: not seat.live_run.pace.running)
    assert 0 < seat.live_run.kernel.now_ns - from_ns <= at_most_s * SECOND


@pytest.mark.integration
def test_an_unfinished_step_can_be_paused_or_continued() -> None:
    seat = booted(RunViewer)
    seat.control(action="pause")
    seat.control(action="step", step="milestone")
    assert not seat.live_run.pace_view().paused
    seat.control(action="pause")
    at_ns = seat.live_run.kernel.now_ns
    seat.play(0.5)
    assert seat.live_run.kernel.now_ns == at_ns and seat.live_run.pace_view().paused
    seat.control(action="step", step="milestone")
    seat.control(action="play")
    seat.play(1.0)
    assert SECOND * 0.9 < seat.live_run.kernel.now_ns - at_ns < SECOND * 1.1


@pytest.mark.integration
@pytest.mark.parametrize(("mode", "factor", "at_least"), [("real-time", 10.0, 9.99), ("fastest", 1.0, 100.0)])
def test_modes_set_how_fast_time_passes(mode: str, factor: float, at_least: float) -> None:
    seat = booted(RunViewer)
    seat.control(action="mode", mode=mode)
    seat.control(action="factor", factor=factor)
    before_ns = seat.live_run.kernel.now_ns
    seat.play(1.0)
    assert (seat.live_run.kernel.now_ns - before_ns) / SECOND >= at_least


def _perform(seat: RunViewer, pace: Callable[[RunViewer], None]) -> str:
    """Performs the same actions at the same virtual times, at any pace; returns the digest of the run."""
    kernel = seat.live_run.kernel
    begin_ns = kernel.now_ns
    plan: list[tuple[int, Callable[[], object]]] = [
        (2, lambda: seat.live_run.actions.apply([POD])),
        (20, lambda: seat.live_run.actions.fault("crash-process", component="cp-2/etcd")),
        (40, lambda: seat.live_run.actions.fault("restart-process", component="cp-2/etcd")),
    ]
    for at_s, act in plan:
        while kernel.now_ns < begin_ns + at_s * SECOND:
            pace(seat)
        act()
    while kernel.now_ns < begin_ns + 60 * SECOND:
        pace(seat)
    return kernel.trace.digest()


@pytest.mark.integration
def test_a_replay_from_the_inputs_has_the_same_digest_at_any_pace() -> None:
    seat = RunViewer(seed=11)
    digest = _perform(seat, lambda s: s.live_run.tick(0.1))
    until_ns = seat.live_run.kernel.now_ns
    again = Simulation(11, default_config())
    again.kernel.inbox.replay(seat.live_run.kernel.inbox.inputs, until_ns=until_ns)
    assert again.kernel.trace.digest() == digest


@pytest.mark.integration
def test_a_snapshot_and_its_batches_give_the_current_records() -> None:
    seat = booted(RunViewer)
    records = {record.id: record for record in seat.snapshot.records}
    seat.live_run.actions.apply([manifests.deployment("web", replicas=2)])
    seat.play(10.0)
    for batch in seat.batches:
        for change in batch.changes:
            if change.record is None:
                records.pop(change.id, None)
            else:
                records[change.id] = change.record
    assert [b.seq for b in seat.batches] == [seat.snapshot.seq + 1 + n for n in range(len(seat.batches))]
    assert records == {record.id: record for record in seat.live_run.snapshot().records}


@pytest.mark.integration
def test_an_event_is_explained_with_its_effects_and_its_causes_back_to_the_user() -> None:
    seat = booted(RunViewer)
    flow = seat.live_run.actions.apply([POD])
    seat.play_until(lambda: _solo_ready(seat))
    binding = next(
        e for e in seat.events if isinstance(e, MessageSent) and e.flow == flow and e.kind.endswith("/binding")
    )
    told = seat.live_run.history.explain(binding.id)
    assert told is not None and told.answer is not None and told.answer.title.startswith("201")
    chain = [(brief.type, brief.source) for brief in told.causes]
    assert chain[0] == ("SchedulingDecision", binding.source)
    assert chain[-1][0] in ("FlowStarted", "InputTaken")
    assert any(brief.source == "client/kubectl" for brief in told.causes)
    assert told.effects and told.latency_ns and told.latency_ns > 0


@pytest.mark.integration
def test_a_real_clients_request_is_answered_by_the_simulated_api_server() -> None:
    seat = booted(RunViewer)
    answers: list[tuple[int, object]] = []
    ended: list[bool] = []
    listener = ResponseHandler(
        lambda response: answers.append((response.code, response.body)), lambda item: None, lambda: ended.append(True)
    )
    seat.live_run.actions.request("GET", "/api/v1/nodes", {}, {"accept": "application/json"}, b"", listener)
    seat.play_until(lambda: ended, wall_s=5.0)
    assert answers[0][0] == 200 and len(answers[0][1]["items"]) == len(seat.live_run.config.node_names)  # type: ignore[index]
    assert seat.live_run.pace.focus is None, "a read must not take the focus"


@pytest.mark.integration
def test_the_record_of_a_deleted_pod_is_removed() -> None:
    seat = booted(RunViewer)
    seat.live_run.actions.apply([POD])
    seat.play_until(lambda: _solo_ready(seat))
    uid = _uid(seat)
    seat.live_run.actions.delete("pods", "default", "solo")
    seat.control(action="mode", mode="fastest")
    seat.play(3.0)
    seat.live_run.store.settle()
    assert f"pod/{uid}" not in seat.live_run.store.records


def test_an_action_on_an_unknown_target_is_refused() -> None:
    seat = booted(RunViewer)
    with pytest.raises(ValueError, match="there is no component 'cp-9/etcd'"):
        seat.live_run.actions.fault("crash-process", component="cp-9/etcd")
    with pytest.raises(ValueError, match="there is no resource 'unicorns'"):
        seat.live_run.actions.delete("unicorns", "default", "x")
    assert isinstance(seat.live_run.kernel, Kernel)
