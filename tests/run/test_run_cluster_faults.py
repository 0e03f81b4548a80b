"""Faults of containers and zones, and shutdowns: what Kubernetes does about them, and what the page is told."""

import pytest
from apart import booted
from terminal_client import Simulation
from watched_cluster import CLUSTER, WatchedCluster

from orrery.cluster import parse
from orrery.machinery.resources import PODS
from orrery.terminal.kinds import summary

pytestmark = pytest.mark.integration

WEB = "default/web"
ASK = "kubectl exec client -- wget -q -T 2 -O /dev/null http://web 2>/dev/null; echo $?"
GRACEFUL = "{apiVersion: kubelet.config.k8s.io/v1beta1, kind: KubeletConfiguration, shutdownGracePeriod: 20s}"


def _boot(config):
    return Simulation(7, parse(config))


def web(more="", image="nginx:1.27", config=CLUSTER):
    """A Pod on worker-1 in zone-a with a Service, and a client in zone-b."""
    cluster = WatchedCluster(simulation=booted(_boot, config))
    cluster.apply(f"""
apiVersion: v1
kind: Pod
metadata: {{name: web, labels: {{app: web}}}}
spec: {{nodeName: worker-1, terminationGracePeriodSeconds: 3, containers: [{{name: main, image: "{image}", {more}}}]}}
---
{{apiVersion: v1, kind: Service, metadata: {{name: web}}, spec: {{selector: {{app: web}}, ports: [{{port: 80}}]}}}}
---
apiVersion: v1
kind: Pod
metadata: {{name: client, annotations: {{kubectl.kubernetes.io/default-container: second}}}}
spec:
  nodeName: worker-3
  containers:
  - {{name: first, image: busybox, command: [sleep, "9999"]}}
  - {{name: second, image: busybox, command: [sh, -c, "while true; do echo tick; sleep 1; done"]}}
""")
    cluster.wait(10)
    return cluster


def status(cluster):
    return cluster.simulation.projections.objects.get(PODS, "default", "web").document["status"]


def container(cluster):
    return status(cluster)["containerStatuses"][0]


def faults(cluster):
    return [each.id.removeprefix("fault/") for each in cluster.records("fault")]


def problems(cluster):
    assert not any(each.needs_edit for each in cluster.records("problem"))
    return " ".join(each.text.en for each in cluster.records("problem"))


def answers(cluster):
    return cluster.run(ASK).split()[-1] == "0"


def system_pods(cluster, prefix):
    pods = cluster.simulation.projections.objects.all_of(PODS)
    return {f"kube-system/{pod.name}": pod.document["spec"]["nodeName"] for pod in pods if pod.name.startswith(prefix)}


def test_a_crashed_container_restarts_at_once_and_then_with_back_off():
    cluster = booted(web)
    cluster.fault("crash-container", 4, pod=WEB)
    assert (container(cluster)["restartCount"], faults(cluster)) == (1, [])
    assert container(cluster)["lastState"]["terminated"]["exitCode"] == 1
    cluster.fault("crash-container", 4, pod=WEB)
    assert container(cluster)["restartCount"] == 1 and "a container in web crashed" in problems(cluster)
    assert cluster.records("fault")[0].arguments == {"pod": WEB, "container": "main"}
    with pytest.raises(ValueError, match="is not running"):
        cluster.fault("hang-container", 0, pod=WEB)
    cluster.wait(15)
    assert answers(cluster) and faults(cluster) == []
    marks = cluster.simulation.store.marks
    assert [each.id for each in marks if each.kind == "fault"] == [one for each in marks for one in each.over]


@pytest.mark.parametrize(("repair", "arguments"), [("heal-crash-loop", {"pod": WEB}), ("heal-all", {})])
def test_a_crash_loop_lasts_until_it_is_repaired(repair, arguments):
    cluster = booted(web)
    cluster.fault("crash-loop", 20, pod=WEB)
    assert container(cluster)["restartCount"] == 2 and faults(cluster) == ["crash-loop/default/web/main"]
    assert "web is down: a container in web keeps crashing." in problems(cluster)
    assert "injected crash" in cluster.run("kubectl logs web")
    cluster.fault(repair, 1, **arguments)
    assert "kept crashing" in problems(cluster) and faults(cluster) == []
    cluster.wait(25)
    assert answers(cluster) and problems(cluster) == ""


@pytest.mark.parametrize("fault", ["crash-loop", "hang-container", "leak-memory"])
def test_a_fault_ends_with_its_pod_or_its_machine(fault):
    cluster = booted(web)
    cluster.fault(fault, 1, pod=WEB)
    cluster.fault(fault, 1, pod="default/client", container="first")
    cluster.run("kubectl delete pod web")
    assert faults(cluster) == [f"{fault}/default/client/first"]
    cluster.fault("crash-host", 2, host="worker-3")
    assert faults(cluster) == ["crash-host/worker-3"]


@pytest.mark.parametrize(("probe", "why"), [
    ("", "has no liveness probe"),
    ("livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 2}", "only opens a TCP connection"),
    ("livenessProbe: {exec: {command: ['true']}, periodSeconds: 2}", "has not detected"),
])
def test_nothing_restarts_a_hung_program_unless_a_liveness_probe_notices(probe, why):
    cluster = web(probe)
    cluster.fault("hang-container", 20, pod=WEB)
    assert not answers(cluster) and cluster.states() == {"web": "down"}
    assert container(cluster)["ready"] and container(cluster)["restartCount"] == 0
    assert "web is hung, and nothing will restart it." in problems(cluster) and why in problems(cluster)
    assert "exec" in probe or "no liveness probe detects this" in cluster.closing_line()
    cluster.fault("heal-hang-container", 2, pod=WEB)
    assert answers(cluster) and problems(cluster) == ""


@pytest.mark.parametrize("image", ["nginx:1.27", "example.com/unknown:1"])
def test_an_http_liveness_probe_ends_a_hang(image):
    cluster = web("livenessProbe: {httpGet: {port: 80}, periodSeconds: 2}", image)
    cluster.fault("hang-container", 3, pod=WEB)
    assert problems(cluster) == "web is down: a container in web is hung."
    cluster.wait(15)
    assert container(cluster)["lastState"]["terminated"]["exitCode"] == 137
    assert answers(cluster) and faults(cluster) == []
    story = " ".join(cluster.why(f"pod:{next(pod.uid for pod in cluster.records('pod') if pod.name == 'web')}"))
    assert "web is hung" in story and "does not arrive in time" not in story


def test_a_script_in_the_default_container_stops_while_it_hangs():
    cluster = booted(web)
    cluster.fault("hang-container", 1, pod="default/client")
    before = cluster.run("kubectl logs client").count("tick")
    assert cluster.run("sleep 5; kubectl logs client").count("tick") == before
    cluster.fault("heal-all", 3)
    assert cluster.run("kubectl logs client").count("tick") > before


def test_programs_that_are_processes_hang_as_one_fault_each():
    cluster = booted(web)
    for pod in (servers := system_pods(cluster, "coredns")):
        cluster.fault("hang-container", 1, pod=pod)
    assert not answers(cluster) and "a container in CoreDNS is hung" in problems(cluster)
    pod, node = system_pods(cluster, "kube-proxy").popitem()
    cluster.fault("hang-container", 1, pod=pod)
    assert cluster.simulation.kernel.process(f"{node}/kube-proxy").state == "hung"
    assert len(faults(cluster)) == len(servers) + 1
    cluster.fault("heal-all", 15)
    assert answers(cluster) and faults(cluster) == []


def test_a_leak_ends_in_an_oom_kill_at_the_limit_and_a_repair_frees_the_memory():
    cluster = web("resources: {limits: {memory: 128Mi}}")
    running = cluster.simulation.kernel.faults.targets.container(WEB, "").running
    usual = running.memory_bytes()
    cluster.fault("leak-memory", 31, pod=WEB)
    assert running.memory_bytes() > 64 << 20
    cluster.fault("heal-leak-memory", 3, pod=WEB)
    assert running.memory_bytes() == usual
    cluster.fault("leak-memory", 66, pod=WEB)
    assert container(cluster)["lastState"]["terminated"]["reason"] == "OOMKilled" and faults(cluster) == []
    assert "because of a leak" in cluster.closing_line()


def test_a_leak_without_a_limit_ends_in_an_eviction():
    cluster = booted(web)
    cluster.fault("leak-memory", 100, pod=WEB)
    assert status(cluster)["reason"] == "Evicted" and faults(cluster) == []
    assert "because of a leak" in cluster.closing_line()


def test_a_wrong_target_is_refused_in_a_sentence():
    cluster = booted(web)
    for fault, arguments, sentence in (
        ("crash-container", {"pod": "web"}, "as namespace/name"),
        ("crash-container", {"pod": ""}, "there is no Pod"),
        ("crash-container", {"pod": WEB, "container": "other"}, "choose one of main"),
        ("hang-container", {"pod": "kube-system/etcd-cp-1"}, "mirrors the component cp-1/etcd"),
        ("crash-zone", {"zone": ""}, "there is no zone"),
    ):
        with pytest.raises(ValueError, match=sentence):
            cluster.fault(fault, 0, **arguments)


@pytest.mark.parametrize("config", [CLUSTER, f"{CLUSTER}\n---\n{GRACEFUL}"])
def test_a_shutdown_ends_the_pods_first(config):
    cluster = web(config=config)
    host = cluster.simulation.kernel.hosts["worker-1"]
    host.disk.write("/unsynced", b"kept")
    cluster.fault("shutdown-host", 31, host="worker-1")
    assert not host.up and faults(cluster) == ["shutdown-host/worker-1"]
    assert status(cluster).get("reason") == "Terminated"
    assert "worker-1 was shut down" in cluster.closing_line()
    cluster.fault("restart-host", 5, host="worker-1")
    assert host.disk.read("/unsynced") == b"kept" and faults(cluster) == []


def test_a_repair_during_a_shutdown_reboots_the_machine():
    cluster = web(config=f"{CLUSTER}\n---\n{GRACEFUL}")
    cluster.fault("shutdown-host", 1, host="worker-3")
    cluster.fault("heal-all", 25)
    host = cluster.simulation.kernel.hosts["worker-3"]
    assert (host.up, host.boots, faults(cluster)) == (True, 2, [])


@pytest.mark.parametrize(("fault", "cause"), [("crash-zone", "has lost power"), ("isolate-zone", "is cut off")])
def test_the_loss_of_a_zone_is_one_fault_and_one_problem(fault, cause):
    cluster = booted(web)
    cluster.fault(fault, 60, zone="zone-a")
    assert faults(cluster) == [f"{fault}/zone-a"] and not answers(cluster)
    assert [node.name for node in cluster.records("node") if node.ready != "True"] == ["worker-1", "worker-2"]
    assert f"zone-a {cause}" in problems(cluster) and "The node" not in problems(cluster)
    assert "zone-a" in " ".join(cluster.why("host:worker-2"))
    cluster.fault(f"heal-{fault}", 45, zone="zone-a")
    assert faults(cluster) == [] and answers(cluster)
    assert ("zone-a is back" in cluster.closing_line()) == (fault == "crash-zone")


def test_a_zone_follows_the_labels_and_its_repair_leaves_other_faults():
    cluster = WatchedCluster()
    cluster.run("kubectl label node cp-1 topology.kubernetes.io/zone=zone-a")
    cluster.fault("crash-host", 1, host="worker-2")
    cluster.fault("crash-zone", 1, zone="zone-a")
    assert [host.name for host in cluster.simulation.cluster.hosts if not host.up] == ["cp-1", "worker-1", "worker-2"]
    cluster.fault("heal-crash-zone", 1, zone="zone-a")
    assert faults(cluster) == ["crash-host/worker-2"]


def test_a_worker_that_is_added_belongs_to_its_zone():
    cluster = WatchedCluster()
    kernel = cluster.simulation.kernel
    cluster.fault("isolate-zone", 1, zone="zone-a")
    cluster.simulation.workers.add("zone-a")
    assert kernel.network.link("worker-4", "worker-3").cut
    cluster.fault("heal-isolate-zone", 1, zone="zone-a")
    cluster.fault("crash-zone", 1, zone="zone-a")
    assert not kernel.hosts["worker-4"].up and faults(cluster) == ["crash-zone/zone-a"]


def test_the_faults_replay_with_the_same_digest():
    cluster = booted(web)
    for fault in ("leak-memory", "hang-container", "crash-loop"):
        cluster.fault(fault, 2, pod=WEB)
    cluster.fault("isolate-zone", 2, zone="zone-b")
    cluster.fault("shutdown-host", 2, host="worker-2")
    cluster.fault("heal-all", 2)
    first, again = cluster.simulation.kernel, Simulation(7, parse(CLUSTER)).kernel
    again.inbox.replay(first.inbox.inputs, until_ns=first.now_ns)
    assert again.trace.digest() == first.trace.digest()


def test_after_a_shutdown_no_ended_pod_waits_for_its_eviction_and_no_taint_is_told_as_removed():
    cluster = booted(web)
    cluster.fault("shutdown-host", 120, host="worker-1")
    assert "unreachable:NoExecute" in cluster.run("kubectl describe node worker-1")
    assert cluster.records("wait") == []
    steps = cluster.simulation.projections.causal.log.of("host:worker-1", cluster.simulation.kernel.now_ns)
    assert [each.kind for each in steps if "tainted" in each.kind] == ["tainted", "tainted"]
    assert "Terminated" in summary(PODS, cluster.simulation.projections.objects.get(PODS, "default", "web").document)


def test_a_repaired_hang_is_not_blamed_for_a_wrong_port():
    cluster = booted(web)
    cluster.run("kubectl patch service web -p 'spec: {ports: [{port: 80, targetPort: 81}]}'; sleep 3")
    cluster.fault("hang-container", 3, pod=WEB)
    cluster.fault("heal-hang-container", 3, pod=WEB)
    assert cluster.closing_line().endswith("no web Pod listens on port 81.")


def test_the_end_of_a_leak_is_marked_as_a_kill_unless_it_was_repaired():
    cluster = web("resources: {limits: {memory: 64Mi}}")
    for fault, seconds in (("leak-memory", 5), ("heal-leak-memory", 5), ("leak-memory", 70)):
        cluster.fault(fault, seconds, pod=WEB)
    ends = [each.args.get("ended") for each in cluster.simulation.store.marks if each.kind == "heal"]
    assert ends == [None, "memory"]
