"""How the kubelet runs a component of the control plane from its manifest, and what its mirror Pod says."""

from types import SimpleNamespace
from typing import Any

import kube
import orjson
import pytest
from memory_lab import at
from parts_lab import PartsLab, pauses, pod

from orrery.client import Informer
from orrery.kernel import Process, RpcFailure
from orrery.machinery.objects import Document, find_condition
from orrery.machinery.resources import PODS
from orrery.node.containerd.component_pods import ComponentPod
from orrery.node.kubelet.api.server import ContainerTarget
from orrery.node.kubelet.manifests import static_pods
from orrery.node.kubelet.manifests.component_runner import component_pods
from orrery.node.kubelet.manifests.manifest_file import BadManifest, static_pod
from orrery.node.kubelet.manifests.manifest_pods import ManifestPods
from orrery.node.kubelet.manifests.static import StaticPods
from orrery.node.kubelet.manifests.static_pods import HostMount, ProbePaths, StaticPod

NAME, MIRROR = "kube-scheduler", "kube-scheduler-n1"
IMAGE = f"registry.k8s.io/{NAME}:v1.37.0"


def from_file(written: Document) -> Document:
    return static_pod(orjson.dumps(written), "/a.yaml", "n1")


def scheduler(image: str = IMAGE, cpu: str = "100m", *, mounts: Any = (), probes: Any = None, **spec: Any) -> Document:
    written = static_pods.manifest(StaticPod(NAME, image, (NAME,), cpu, mounts, probes=probes))
    return from_file({**written, "spec": written["spec"] | spec})


class ComponentLab(PartsLab):
    """Folders whose names contain "missing" cannot be mounted."""

    def __init__(self, wanted: Document) -> None:
        super().__init__()
        self.latest, self.is_deleted = kube.node("n1", metadata={"uid": "n1"}), False
        self.containerd = self.host.add_process("containerd", lambda process: process.event().wait())
        process = self.host.add_process(NAME, self.main, start=False)
        self.component = self.machine.components[NAME] = ComponentPod(
            process, self.machine.logs, lambda path, kind: "no" * ("missing" in path)
        )
        watched = Informer(self.api, PODS)
        watched.start()
        self.static = StaticPods(self.basics, self.api, self.machine, watched)
        self.static.runner.wanted = {NAME: wanted}
        self.starts: list[float] = []
        self.run_to(1)
        self.start(self.static.run())
        self.run_to(3.5)

    async def main(self, process: Process) -> None:
        self.starts.append(round(self.now_s))
        await self.component.begin()
        process.log("hello")
        await process.event().wait()

    def container(self) -> Document:
        return self.get(PODS, MIRROR)["status"]["containerStatuses"][0]

    def log(self, **options: bool) -> Any:
        wanted = ContainerTarget("kube-system", MIRROR, NAME, **options)
        try:
            log = self.static.log(self.static.find(wanted), wanted)
        except RpcFailure as error:
            return error.message
        return [text for _, text in log.lines()], log.ended_ns is None


def test_a_component_that_ends_is_restarted_after_a_back_off_and_its_mirror_pod_follows() -> None:
    lab = ComponentLab(scheduler())
    assert lab.container().items() >= {
        "ready": True, "started": True, "restartCount": 0, "state": {"running": {"startedAt": at(2)}}, "lastState": {}
    }.items()
    assert lab.log() == (["hello"], True) and lab.log(previous=True).startswith("previous terminated")
    assert lab.events() == ["Pulled", "Created", "Started"]
    assert lab.static.pods == [lab.component.pod]
    assert lab.static.find(ContainerTarget("a", "b", "c")) is lab.static.find(ContainerTarget("z", "b", "c")) is None
    for seconds in (5.5, 10.5, 30.5):
        lab.run_to(seconds)
        lab.component.stop()
    lab.run_to(40)
    status, container = lab.get(PODS, MIRROR)["status"], lab.container()
    assert container["state"]["waiting"]["message"].startswith("back-off 20s restarting")
    assert container["restartCount"] == 2
    assert container["lastState"]["terminated"].items() >= {
        "exitCode": 137, "startedAt": at(21), "finishedAt": at(30)
    }.items()
    assert [
        (each["status"], each["lastTransitionTime"]) for each in status["conditions"]
    ] == [("True", at(2))] * 2 + [("False", at(31))] * 2 + [("True", at(2))]
    assert lab.log() == lab.log(previous=True) == (["hello"], False) and len(lab.events("BackOff")) == 2
    assert status["phase"] == "Running"
    lab.writes()
    lab.run_to(50)
    assert lab.writes() == []
    lab.run_to(60)
    assert lab.starts == [2, 6, 21, 51]


@pytest.mark.parametrize(("wanted", "reason"), [
    (scheduler(f"registry.k8s.io/{NAME}:v1.99.0"), "ErrImagePull"),
    (scheduler(f"registry.k8s.io/{NAME}x:v1.37.0"), "ErrImagePull"), (scheduler("A:B:C"), "InvalidImageName"),
    (scheduler(hostNetwork=False), "CreateContainerConfigError"),
    (scheduler(initContainers=[kube.container("init")]), "CreateContainerConfigError"),
    (scheduler(containers=[kube.container(NAME, IMAGE), kube.container()]), "CreateContainerConfigError"),
    (scheduler(mounts=(HostMount("a", "/there"), HostMount("b", "/missing"))), "ContainerCreating"),
])
def test_a_component_that_cannot_be_created_waits_and_is_tried_again_later_each_time(
    wanted: Document, reason: str
) -> None:
    lab = ComponentLab(wanted)
    lab.run_to(6.5)
    assert (
        lab.container()["state"]["waiting"]["reason"], lab.container()["restartCount"],
        lab.get(PODS, MIRROR)["status"]["phase"]
    ) == (reason, 0, "Pending")
    assert find_condition(
        lab.get(PODS, MIRROR), "PodReadyToStartContainers"
    )["status"] == str(reason != "ContainerCreating")
    assert "waiting to start" in lab.log()
    said = {
        "ContainerCreating": "hostPath type check failed", "CreateContainerConfigError": "not simulated"
    }.get(reason, f"Error: {reason}")
    assert said in lab.events(lab.events()[-1])[-1]
    lab.run_to(7.5)
    assert lab.container()["state"]["waiting"]["reason"] == reason.replace("ErrImagePull", "ImagePullBackOff")
    lab.run_to(75)
    assert lab.logged("SetUp failed" if reason == "ContainerCreating" else f"with {reason}") == [2, 12, 32, 72]
    assert not lab.starts
    lab.static.runner.wanted = {NAME: scheduler(volumes=[{"name": "unused", "hostPath": {"path": "/missing"}}])}
    lab.run(3)
    assert lab.starts == [76] and lab.get(PODS, MIRROR)["status"]["startTime"] == at(76)
    assert "Killing" not in lab.events()


def test_a_component_that_does_not_fit_is_rejected_and_takes_no_room() -> None:
    lab = ComponentLab(scheduler(cpu="4001m"))
    assert lab.get(PODS, MIRROR)["status"]["phase"] == "Failed" and lab.static.pods == lab.starts == []
    assert lab.log().endswith("is not available")
    assert ComponentLab(scheduler(cpu="4")).starts == [2]


def test_nothing_changes_while_the_runtime_is_down() -> None:
    lab = ComponentLab(scheduler())
    lab.fault("crash-process", component="n1/containerd")
    lab.static.runner.wanted = {}
    lab.run(3)
    assert lab.component.process.alive
    lab.fault("restart-process", component="n1/containerd")
    lab.run(3)
    assert not lab.component.process.alive and lab.events("Killing") == [f"Stopping container {NAME}"]


def test_a_component_that_does_not_listen_is_killed_by_its_startup_probe_after_four_minutes() -> None:
    lab = ComponentLab(scheduler(probes=ProbePaths("127.0.0.1", 10259, "/livez", "/readyz", "/livez")))
    lab.run(260)
    assert lab.logged("failed startup probe") == [2 + 10 + 240] and lab.starts == [2, 252]
    assert not lab.container()["started"]


def test_a_component_that_is_kept_down_counts_as_restarting_with_growing_pauses() -> None:
    assert [
        static_pods.failed_starts(seconds) for seconds in (0, 9, 10, 29, 30, 310, 609, 610)
    ] == [(1, 10), (1, 10), (2, 20), (2, 20), (3, 40), (6, 300), (6, 300), (7, 300)]
    lab = ComponentLab(scheduler())
    lab.fault("crash-process", component=f"n1/{NAME}")
    lab.run(35)
    assert lab.container()["restartCount"] == 3 and "back-off 40s" in lab.container()["state"]["waiting"]["message"]
    assert len(lab.events("BackOff")) == 3
    lab.fault("restart-process", component=f"n1/{NAME}")
    lab.run(2)
    assert len(lab.events("Started")) == 2 and lab.container()["ready"]


def test_a_mirror_pod_comes_back_and_failures_are_repeated_every_few_seconds() -> None:
    lab = ComponentLab(scheduler())
    lab.fail("create pods")
    lab.remove(PODS, MIRROR)
    lab.run(15)
    assert pauses(lab.times("create pods"))[1:] == [6, 6]
    lab.api.failures.clear()
    lab.hold_watches(PODS)
    lab.run(10)
    assert lab.container()["ready"] and lab.times("get pods") and len(lab.logged("Failed to sync")) == 3
    assert lab.get(PODS, MIRROR)["metadata"]["ownerReferences"][0].items() >= {
        "kind": "Node", "controller": True
    }.items()


def test_a_manifest_is_as_kubeadm_writes_it() -> None:
    mounts = HostMount("certs", "/certs"), HostMount("data", "/data", is_writable=True)
    spec = static_pods.manifest(
        StaticPod(
            "etcd", "etcd", ("etcd",), "100m", mounts, probes=ProbePaths("", 2381, "/livez", "/readyz", "/readyz")
        )
    )["spec"]
    (main,) = spec["containers"]
    timing = ("initialDelaySeconds", "periodSeconds", "timeoutSeconds", "failureThreshold")
    assert [
        tuple(map(main[f"{kind}Probe"].get, timing)) for kind in ("liveness", "readiness", "startup")
    ] == [(10, 10, 15, 8), (None, 1, 15, 3), (10, 10, 15, 24)]
    assert [each.get("readOnly") for each in main["volumeMounts"]] == [True, None]
    assert main["resources"]["requests"] == {"cpu": "100m", "memory": "100Mi"}
    assert (spec["priority"], spec["hostNetwork"]) == (2000001000, True)
    assert "memory" not in scheduler()["spec"]["containers"][0]["resources"]["requests"]


def test_a_component_is_known_by_its_name_or_by_its_program_in_the_hosts_network() -> None:
    machine = SimpleNamespace(components=["etcd", NAME], host=SimpleNamespace(name="n1"))
    named, renamed, guest = pod(
        "etcd-n1", kube.container(command=[NAME]), hostNetwork=True
    ), pod("b", kube.container(command=["etcd"]), hostNetwork=True), pod("c", kube.container(command=[NAME]))
    assert component_pods({"b": renamed, "c": guest}, machine) == {"etcd": renamed}
    assert component_pods({"b": renamed, "a": named}, machine) == {"etcd": named}


@pytest.mark.parametrize(("written", "why"), [
    (kube.pod(volumes=[{"name": "v", "secret": {"secretName": "s"}}]), "may not reference secrets"),
    (kube.pod(nodeSelector={"secret": "x"}), ""),
    (kube.pod(""), "metadata.name"), (kube.pod("A"), "invalid pod"), (kube.service(), "not an object of kind Pod"),
    (kube.pod(containers=5), "couldn't parse"),
])
def test_a_manifest_must_be_a_valid_pod_that_needs_no_api_server(written: Document, why: str) -> None:
    if why:
        with pytest.raises(BadManifest, match=why):
            from_file(written)
    else:
        assert static_pods.is_static(from_file(written))


class FolderLab(PartsLab):
    def __init__(self, *objects: Document) -> None:
        super().__init__(*objects)
        watched, self.syncs = Informer(self.api, PODS), []
        self.manifests = ManifestPods(
            self, self.machine, SimpleNamespace(sync=lambda: self.syncs.append(round(self.now_s, 2))), watched, dict
        )
        watched.add_handlers(self.manifests.mirror_changed)
        watched.start()
        self.run_to(1)


def test_the_folder_is_read_once_after_a_change_and_a_bad_file_is_logged_every_twenty_seconds() -> None:
    lab = FolderLab()
    for name in (".hidden", "a/b.yaml", "bad.yaml", "worse.yaml"):
        lab.host.disk.write(f"{lab.config.static_pod_path}/{name}", b"[")
        lab.manifests.folder_changed()
    lab.run_to(30)
    lab.host.disk.delete(f"{lab.config.static_pod_path}/worse.yaml")
    lab.manifests.folder_changed()
    lab.run_to(55)
    assert lab.syncs == [1.1, 30.1] and lab.logged("Could not process") == [1, 1, 21, 21, 30, 50]


@pytest.mark.parametrize(("code", "times"), [(404, [1]), (409, [1]), (500, [1, 11, 21])])
def test_a_mirror_pod_without_a_file_is_deleted_once_the_files_are_read(code: int, times: list[int]) -> None:
    lab = FolderLab(static_pods.mirror_of(scheduler(), kube.node(metadata={"uid": "n"}), at(0)))
    lab.fail("delete", code)
    lab.manifests.begin()
    lab.run(25)
    assert lab.times("delete") == times and lab.options("delete")["grace_period_s"] == 0


@pytest.mark.parametrize(("is_rejected", "starts"), [(False, []), (True, [4])])
def test_other_components_take_room_unless_they_were_rejected(is_rejected: bool, starts: list[int]) -> None:
    lab = ComponentLab(scheduler(cpu="5"))
    other = ComponentPod(lab.host.add_process("etcd", lab.main, start=False), lab.machine.logs, lambda *_: "")
    other.assign(from_file(kube.pod("etcd", kube.container(resources={"requests": {"cpu": "2"}}))))
    lab.machine.components["etcd"], other.is_rejected = other, is_rejected
    lab.static.runner.wanted = {NAME: scheduler(cpu="3"), "etcd": other.pod}
    lab.run(1)
    assert lab.starts == starts
