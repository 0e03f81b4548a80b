"""Every scene is played at the page's pace with a simulated wall clock, and shows what its captions describe."""

import re
from dataclasses import replace
from pathlib import Path

import pytest
from apart import apart
from scene_recordings import default_cluster, recording_of
from terminal_client import default_run

from orrery.cluster import parse
from orrery.kernel import SECOND, LocalizedText, localized
from orrery.kernel.faults import FAULTS, Fault
from orrery.machinery.objects import dig, pod_is_ready
from orrery.machinery.resources import CONFIGMAPS, DEPLOYMENTS, NODES, PODS
from orrery.records.scenes import SceneRecord
from orrery.run.simulation import Simulation
from orrery.teaching.scenes import (
    MERGED,
    SCENES,
    Scene,
    SceneFailed,
    ScenePlayer,
    api,
    is_free,
    manifests,
    run_headless,
    state,
)
from orrery.teaching.scenes.atlas import ATLAS, LONGEST_S, SEED, SHORTEST_S
from orrery.teaching.scenes.player import reading_s
from orrery.teaching.scenes.scene import Do, Expect, Say, Step, Wait
from orrery.teaching.scenes.scene_actions import left_by_scenes

HANGUL = re.compile("[가-힣]")
# The concepts that have a place in the request pipeline, and what their scene must show there.
IN_THE_PIPELINE = {
    "API-11": "TLS 1.3",
    "API-12": "the APIService v1.weather.example.com",
    "API-16": "kindnet ×",
    "API-18": 'ClusterRoleBinding "jane-node-reader"',
    "API-19": "CustomResourceDefinition backups.shop.example.com",
    "CM-13": "job controller: ",
    "RT-08": "/containerd (CRI Exec)",
    "SEC-01": "TLS 1.3",
    "SEC-02": "system:node:",
    "SEC-03": 'user "jane", groups developers',
    "SEC-04": "system:node:",
    "SEC-05": "no cipher suite",
    "SEC-06": "TLS 1.3",
    "SEC-07": 'client certificate: user "jane"',
    "SEC-08": 'ServiceAccount token: user "system:serviceaccount:default:robot"',
    "SEC-09": 'OIDC token from https://issuer.default.svc: user "oidc:jane"',
    "SEC-10": 'token webhook authn: user "lee"',
    "SEC-11": 'authenticating proxy (X-Remote-User header): user "kim"',
    "SEC-14": 'allowed by ABAC: {"user": "jane"',
    "SEC-15": "allowed by Webhook",
    "SEC-17": "allowed by AlwaysAllow",
    "SEC-19": "ValidatingAdmissionWebhook",
    "SEC-20": "denied the request",
    "SEC-21": "ValidatingAdmissionPolicy",
    "SEC-22": "exceeded quota",
}

# The concepts of nodes, network and add-ons. For each: a Pod or component of its scene, the part of its card, and what
# the records say there at one of the captions.
ON_THE_STAGE = {
    "ARCH-05": ("cloud-controller-manager", "loop-service", "load balancer"),
    "ARCH-09": ("coredns-", "names", '"client":"caller","name":"hello.default.svc.cluster.local.'),
    "ARCH-10": ("kubernetes-dashboard-", "dashboard", r'"code":403.*"rows":\[\["kube-system","coredns"'),
    "ARCH-11": ("prometheus-", "alerts", '"name":"NodeDown","state":"firing"'),
    "KLET-07": ("hungry", "usage", '"uses":{"hungry":"cpu '),
    "KLET-10": ("writer", "volumes", '"state":"published"'),
    "KLET-11": ("kubelet", "logs", '"path":"/containerLogs/default/clock/clock","count":1'),
    "KLET-12": ("kubelet", "metrics", '"path":"/metrics/resource"'),
    "KLET-13": ("careful", "security", '"read_only":true'),
    "KLET-14": ("kubelet", "https", r'"groups":\["system:nodes"\],"expires_ns":\d+,"renewed_ns":\d'),
    "KLET-18": ("kubelet", "devices", r'"name":"gpu1","healthy":true,"uid":"\w'),
    "PROXY-04": ("coredns-", "names", r'"code":"NOERROR","records":\["10\.'),
    "PROXY-08": ("kube-proxy", "", '"mode":"ipvs","services"'),
    "PROXY-09": ("kube-proxy", "", '"mode":"userspace"'),
    "PROXY-10": ("kube-proxy", "", '"mode":"kernelspace"'),
    "PROXY-13": ("kube-proxy", "affinity", '"affinity_s":10800'),
    "PROXY-15": ("database", "policies", '"other":"default/guest"[^}]*"allowed":false'),
    "RT-02": ("crio", "sandboxes", "docker.io/library/nginx:1.27"),
    "RT-03": ("dockerd", "sandboxes", "default/on-docker"),
    "RT-04": ("containerd", "handler", '"handler":"runsc"'),
    "RT-12": ("writer", "mounts", '"/data":true'),
    "RT-13": ("careful", "security", r'"uid":0,"gid":0,"groups":\[2000'),
}


@pytest.mark.integration
@pytest.mark.parametrize("scene_id", SCENES)
def test_a_scene_plays_at_the_pages_pace_and_shows_what_it_describes(scene_id: str) -> None:
    recording = recording_of(scene_id)
    assert recording.failure == ""
    assert SHORTEST_S <= recording.seconds <= LONGEST_S
    assert len(recording.shown) == SCENES[scene_id].captions >= 2
    for entry in ATLAS.values():
        if entry.scene == scene_id and entry.step:
            assert IN_THE_PIPELINE[entry.id] in recording.steps[entry.step], entry.id
        if entry.scene == scene_id and entry.id in ON_THE_STAGE:
            name, _, pattern = ON_THE_STAGE[entry.id]
            assert recording.has_card(name, pattern), entry.id
    assert scene_id != "authorizers" or "the webhook has failed" in recording.steps["authorization"]


def test_the_concepts_of_the_request_pipeline_have_an_entry_with_a_step_that_the_page_knows() -> None:
    assert {entry.id for entry in ATLAS.values() if entry.step} == set(IN_THE_PIPELINE)
    texts = Path("frontend/src/text/en/inside.ts").read_text()
    for entry in map(ATLAS.__getitem__, IN_THE_PIPELINE):
        assert entry.scene in SCENES and f"'inside.stage.{entry.step.replace(' ', '-')}'" in texts, entry.id


def test_the_concepts_of_nodes_and_network_have_an_entry_and_a_part_that_the_page_knows() -> None:
    cards = " ".join(path.read_text() for path in Path("frontend/src/pictures/stage/inside").glob("*.svelte"))
    for entry_id, (_, part, _) in ON_THE_STAGE.items():
        assert ATLAS[entry_id].scene in SCENES
        assert not part or f'part="{re.sub("^loop-.*", "loop-{loop.name}", part)}"' in cards, entry_id


def test_the_id_of_a_merged_scene_leads_to_one_that_exists() -> None:
    assert not MERGED.keys() & SCENES.keys() and set(MERGED.values()) <= SCENES.keys()


@pytest.mark.integration
@pytest.mark.parametrize("requests", range(3))
def test_a_write_succeeds_without_one_etcd_member_through_any_api_server(requests: int) -> None:
    quorum_loss = SCENES["quorum-loss"]
    until = next(
        at for at, step in enumerate(quorum_loss.steps) if isinstance(step, Do) and step.what == "crash the leader"
    )
    ask = Do("ask", lambda run: api.send(run, "ask", "GET", CONFIGMAPS.path("default")))
    steps = (*[ask] * requests, *quorum_loss.steps[2:until])
    apart(lambda: run_headless(replace(quorum_loss, steps=steps), default_cluster()))


@pytest.mark.parametrize("scene_id", SCENES)
def test_a_scene_has_short_captions_and_checks_them(scene_id: str) -> None:
    scene = SCENES[scene_id]
    said = [scene.title, scene.text, *(step.text for step in scene.steps if isinstance(step, Say))]
    assert all(reading_s(text) < 10 for text in said[2:]), "a caption must be readable in ten seconds"
    assert sum(isinstance(step, Wait | Expect) for step in scene.steps) >= 3, "a scene must check what it describes"


@pytest.mark.integration
def test_scenes_can_be_played_one_after_another_on_one_cluster() -> None:
    """Each scene deletes what the previous one left, and repairs its own faults."""
    run = default_run(SEED)
    assert run.history.last
    before = len(run.kernel.trace._sinks)
    specs = {node.name: node.document["spec"] for node in run.projections.objects.all_of(NODES)}
    for scene_id in (
        "first-deployment", "scheduler-decision", "taints", "csi-hang", "extender", "custom-resource",
        "first-deployment",
    ):
        run_headless(SCENES[scene_id], run)
        run.kernel.run_for(SECOND)
        assert is_free(run), scene_id
        nodes = run.projections.objects.all_of(NODES)
        assert {node.name: node.document["spec"] for node in nodes} == specs, scene_id
    assert len(run.kernel.trace._sinks) == before, "all trace subscribers are removed"


@pytest.mark.integration
def test_only_the_deployment_is_deleted_and_not_its_replica_sets() -> None:
    """If a ReplicaSet were deleted first, its Deployment would create another one with new Pods."""
    run = default_run(SEED)
    run_headless(SCENES["first-deployment"], run)
    assert [stored.resource for stored in left_by_scenes(run.projections.objects, system=False)] == [DEPLOYMENTS]


@pytest.mark.integration
def test_a_scene_does_not_change_the_users_objects() -> None:
    run = default_run(SEED)
    assert is_free(run)
    run.actions.apply([manifests.deployment("web", replicas=1)])
    run.kernel.run_for(20 * SECOND)
    assert not is_free(run), "a cluster with the user's objects is not free for scenes"
    mine = run.projections.objects.get(DEPLOYMENTS, "default", "web")
    run_headless(SCENES["who-may"], run)
    still = run.projections.objects.get(DEPLOYMENTS, "default", "web")
    assert mine is not None and still is not None
    assert still.document["metadata"]["uid"] == mine.document["metadata"]["uid"]


@pytest.mark.integration
def test_a_cluster_with_any_fault_is_not_free_for_scenes() -> None:
    run = Simulation(SEED, parse("{apiVersion: orrery.dev/v1, kind: Cluster, workers: [{name: worker-1, zone: a}]}"))
    dns = next(each.name for each in run.projections.objects.all_of(PODS) if each.name.startswith("coredns"))
    targets: dict[str, dict[str, str]] = {
        "process": {"component": "cp-1/kube-scheduler"}, "link": {"a": "cp-2", "b": "cp-3"}, "network": {},
        "container": {"pod": f"kube-system/{dns}"}, "zone": {"zone": "a"},
    }
    for fault in FAULTS.values():
        if isinstance(fault, Fault):
            given = {each.name: each.from_request(each.steps[-1]) for each in fault.arguments if each.steps}
            given |= {each.name: [["cp-1"], ["cp-2"]] for each in fault.arguments if each.kind == "groups"}
            run.actions.fault(fault.name, **targets.get(fault.target, {"host": "cp-1"}), **given)
            assert not is_free(run), fault.name
            run.actions.fault("heal-all")
            run.kernel.run_for(30 * SECOND)  # the next fault needs a cluster that has recovered
            assert is_free(run), fault.name


def _failing_steps(run: Simulation) -> tuple[Step, ...]:
    """Steps that create an object, cordon a node and crash a worker, and then fail."""
    return (
        Do("make", lambda run: run.actions.apply([manifests.config_map("mine", made="yes")])),
        Do("close", lambda run: api.send(run, "closed", "PATCH", NODES.path("", "worker-1"), {
            "spec": {"unschedulable": True}}, content_type=api.MERGE_PATCH)),
        Wait("done", lambda run: state.stored(run, CONFIGMAPS, "mine") and api.code(run, "closed") == 200),
        Do("crash", lambda run: run.actions.fault("crash-host", host="worker-2")),
        Wait("a miracle", lambda run: False, 2 * SECOND),
    )


@pytest.mark.integration
@pytest.mark.parametrize("stopped", [False, True])
def test_a_failed_or_stopped_scene_cleans_up_and_reports_the_reason(stopped: bool) -> None:
    run, wall = default_run(SEED), WallClock()
    player = ScenePlayer(_scene(*_failing_steps(run)), run, wall.clock)
    _play_until(player, run, wall, lambda: run.kernel.hosts["worker-2"].up is False)
    if stopped:
        player.stop()
    _play_until(player, run, wall, lambda: player.state != "playing")
    run.store.settle()
    record = run.store.records.get("scene")
    if stopped:
        assert record is None, "the record is removed"
    else:
        assert isinstance(record, SceneRecord) and record.state == "failed" and record.reason is not None
        assert record.reason.en.endswith("within 2 seconds of cluster time: host worker-2 is down.")
        assert HANGUL.search(record.reason.ko) and "worker-2" in record.reason.ko
    assert run.kernel.hosts["worker-2"].up
    _play_until(player, run, wall, lambda: not player.is_cleaning_up)
    node = run.projections.objects.get(NODES, "", "worker-1")
    assert node is not None and not dig(node.document, "spec", "unschedulable")
    assert run.projections.objects.get(CONFIGMAPS, "default", "mine") is None and is_free(run)


@pytest.mark.integration
def test_the_error_of_a_failed_scene_names_the_step() -> None:
    run = default_run(SEED)
    with pytest.raises(SceneFailed, match=r"scene wrong, step 1: waited 2 virtual seconds for: a miracle"):
        run_headless(_scene(Wait("a miracle", lambda run: False, 2 * SECOND)), run)
    with pytest.raises(SceneFailed, match=r"scene wrong, step 1: expected: two and two are five"):
        run_headless(_scene(Expect("two and two are five", lambda run: 2 + 2 == 5)), run)
    with pytest.raises(SceneFailed, match=r"step 1: .*there is no host 'nowhere'"):
        run_headless(_scene(Do("break", lambda run: run.actions.fault("crash-host", host="nowhere"))), run)


@pytest.mark.integration
def test_time_pauses_until_each_caption_is_read() -> None:
    run, wall = default_run(SEED), WallClock()
    run.kernel.run_for(20 * SECOND)
    texts = [LocalizedText.of(f"This is caption {number}.", f"자막 {number}입니다.") for number in (1, 2)]
    actions: list[float] = []
    player = ScenePlayer(_scene(
        Say(texts[0]), Wait("no time", lambda run: True), Say(texts[1]),
        Do("it", lambda run: actions.append(wall.now_s)),
    ), run, wall.clock)
    up: dict[str, float] = {}
    while player.state == "playing":
        player.proceed()
        run.store.settle()
        record = run.store.records["scene"]
        assert isinstance(record, SceneRecord) and record.say is not None
        up.setdefault(record.say.en, wall.now_s)
        assert player.pauses_time or player.state == "done"
        wall.now_s += 0.1
    assert up[texts[1]] >= reading_s(texts[0]) and actions[0] >= up[texts[1]] + reading_s(texts[1])


@pytest.mark.integration
def test_a_presented_scene_waits_for_the_presenter_at_each_caption() -> None:
    run, wall = default_run(SEED), WallClock()
    run.kernel.run_for(20 * SECOND)
    text = LocalizedText.of("It waits here.", "여기서 기다립니다.")
    done: list[int] = []
    player = ScenePlayer(
        _scene(Say(text), Do("it", lambda run: done.append(1)), Say(text)), run, wall.clock, presented=True
    )
    for expected in ([], [1]):
        for _ in range(3):
            wall.now_s += 100
            player.proceed()
        run.store.settle()
        record = run.store.records["scene"]
        assert isinstance(record, SceneRecord) and record.presented and record.waits and player.pauses_time
        assert done == expected
        player.next()
    wall.now_s += 100
    player.proceed()
    assert player.state == "done"


@pytest.mark.integration
def test_a_caption_appears_with_its_steps_and_waits_after_them() -> None:
    run, wall = default_run(SEED), WallClock()
    player = ScenePlayer(SCENES["first-deployment"], run, wall.clock, presented=True)

    def record() -> SceneRecord:
        run.store.settle()
        return run.store.records["scene"]  # type: ignore[return-value]

    _play_until(player, run, wall, lambda: player.proceed() or record().say)
    dns = [pod.document for pod in run.projections.objects.all_of(PODS) if pod.name.startswith("coredns")]
    assert dns and all(map(pod_is_ready, dns)), "the cluster has started"
    assert not record().waits and state.deployment(player.run, "web") is None
    _play_until(player, run, wall, lambda: record().waits)
    assert record().step == 0 and state.deployment(player.run, "web") is not None


@pytest.mark.integration
@pytest.mark.parametrize(("fault", "arguments"), [
    ("crash-host", {"host": "worker-1"}), ("hang-process", {"component": "cp-1/etcd"}),
    ("cut-link", {"a": "cp-1", "b": "cp-2"}), ("partition", {"groups": [["cp-1"], ["cp-2", "cp-3"]]}),
    ("slow-disk", {"host": "cp-2", "extra_ns": SECOND}),
])
def test_what_a_presenter_breaks_is_repaired_before_the_scene_continues(fault: str, arguments: dict) -> None:
    def play() -> None:
        run, wall = default_cluster(), WallClock()
        player = ScenePlayer(SCENES["first-deployment"], run, wall.clock, presented=True)
        _play_until(player, run, wall, lambda: player.pauses_time)
        run.actions.fault(fault, **arguments)
        until_ns = run.kernel.now_ns + 20 * SECOND
        _play_until(player, run, wall, lambda: run.kernel.now_ns > until_ns)
        assert not player.pauses_time and player.state == "playing", "time passes, and the scene stays"
        assert any(run.projections.active_faults.present())
        player.next()
        _play_until(player, run, wall, lambda: player.pauses_time)
        assert not any(run.projections.active_faults.present())
        _play_until(player, run, wall, lambda: player.next() or player.state != "playing")
        assert player.failure == ""

    apart(play)


def _play_until(player: ScenePlayer, run: Simulation, wall: WallClock, until: object) -> None:
    for _ in range(20_000):
        if until():  # type: ignore[operator]
            return
        run.kernel.run_for(SECOND // 20)
        wall.now_s += 0.05
        player.proceed()
    raise AssertionError("it takes too long")


class WallClock:
    """A simulated wall clock."""

    now_s = 0.0

    def clock(self) -> float:
        return self.now_s


def _scene(*steps: Step) -> Scene:
    return Scene("wrong", localized("Wrong"), localized("Wrong"), steps)
