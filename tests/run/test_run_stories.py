"""Stories and countdowns for situations that no scene has. One cluster goes through them in order."""

from collections.abc import Iterator
from typing import Any

import pytest
from scene_figures import text_of

from orrery.cluster import default_config
from orrery.kernel import SECOND
from orrery.machinery.resources import PODS
from orrery.records.stories import Story, WaitRecord
from orrery.run.facts.causal import log as facts
from orrery.run.narration.flows.flow_story import flow_story, messages_of
from orrery.run.simulation import Simulation
from orrery.teaching.scenes import manifests, state, terminal

pytestmark = pytest.mark.integration


class Lab:
    def __init__(self) -> None:
        self.run = Simulation(7, default_config())
        self.history = self.run.history
        self.wait(6)

    @property
    def now_ns(self) -> int:
        return self.run.kernel.now_ns

    def wait(self, seconds: float) -> None:
        self.run.kernel.run_for(int(seconds * SECOND))
        self.run.store.settle()
        assert not [mark.subject for mark in self.run.store.marks if mark.kind == "display-error"]

    def apply(self, *documents: dict[str, Any], then_s: float = 0) -> int:
        flow = self.run.actions.apply(list(documents))
        self.wait(then_s)
        return flow

    def type(self, line: str, then_s: float = 4) -> int:
        terminal.type_line(self.run, line, line)
        self.wait(then_s)
        return next(
            flow.number for flow in reversed(self.run.projections.flows.by_number.values()) if flow.title == line
        )

    def pod(self, prefix: str, at: int = -1) -> dict[str, Any]:
        return [pod.document for pod in self.run.projections.objects.all_of(PODS) if pod.name.startswith(prefix)][at]

    def address(self, prefix: str, at: int = -1) -> str:
        return f"pod:{self.pod(prefix, at)['metadata']['uid']}"

    def why(self, thing: str, at_ns: int | None = None) -> Story:
        address = thing if ":" in thing else self.address(thing)
        return self.run.projections.why_at(at_ns or self.now_ns).about(address)

    def story(self, flow: int) -> Story:
        return flow_story(self.run.projections.causal.log, self.history, flow, self.now_ns)

    def countdown(self, address: str) -> WaitRecord | None:
        return self.run.store.records.get(f"wait/{address}")


def tells(story: Story, *parts: str) -> None:
    """The story has at most ten lines, begins with the first part, and has the others in this order."""
    lines = [f"{text_of(line.actor)} {text_of(line.text)} [{text_of(line.setting)}]" for line in story.lines]
    assert len(lines) <= 10 and parts[0] in lines[0], lines
    rest = iter(lines)
    assert all(any(part in line for line in rest) for part in parts), lines
    assert all(line.start_ns <= line.end_ns for line in story.lines)


def service(name: str) -> str:
    return f"object:object/services/default/{name}"


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    yield Lab()


def test_what_was_there_from_the_start_says_so(lab: Lab) -> None:
    tells(lab.why("host:worker-2"), "has contained worker-2 since the run started")
    tells(lab.why("etcd-cp-1"), "since the run started")
    assert lab.why("pod:nothing") is None and lab.why("host:nothing") is None and lab.why("object:x") is None


def test_a_deployment_begins_with_the_action_and_each_line_opens_into_its_messages(lab: Lab) -> None:
    story = lab.story(lab.apply(manifests.deployment("web"), manifests.service("web"), then_s=8))
    tells(
        story,
        "You applied Deployment web",
        "stored 2 objects",
        "created ReplicaSet",
        "created 3 Pods",
        "chose nodes for 3 Pods",
        "started 3 Pods",
        "Service web: 3 ready",
    )
    assert "404" not in text_of(story)
    created = story.lines[3]
    protocols = [brief.protocol for brief in messages_of(lab.history, created.event, created.after)]
    assert protocols.index("watch") < protocols.index("api") and "raft" in protocols
    tells(lab.why(service("web")), "You applied", "3 of 3 Pods are ready")


def test_commands_in_the_terminal(lab: Lab) -> None:
    tells(lab.story(lab.type("kubectl get pods", 1)), "You ran kubectl get pods", "200")
    old = lab.address("web")
    lab.type(f"kubectl delete pod {lab.pod('web')['metadata']['name']}")
    tells(lab.why("web"), "You ran kubectl delete pod", "had 2 of 3 Pods", "Scheduler chose", "started")
    tells(lab.why(old), "You ran kubectl delete pod", "stopped and removed")
    rollout = lab.type("kubectl set image deployment/web *=nginx:1.26", 12)
    tells(lab.story(rollout), "You ran kubectl set image", "to nginx:1.26", "created 3 Pods", "started 3", "deleted 3")
    tells(lab.why("web"), "You ran kubectl set image", "from 2 to 3", "started")
    node = lab.pod("web")["spec"]["nodeName"]
    lab.type(f"kubectl drain {node} --ignore-daemonsets", 6)
    tells(lab.why("web"), "You ran kubectl drain", "evicted web-", "created web-")
    tells(lab.why(f"host:{node}"), "You ran kubectl drain", "unschedulable")
    lab.type(f"kubectl uncordon {node}", 1)


def test_pods_that_do_not_run_name_their_obstacle(lab: Lab) -> None:
    lab.apply(manifests.deployment("big", replicas=1, cpu="64"))
    lab.apply(manifests.pod("typo", image="nginx:nope"))
    lab.apply(manifests.pod("claims", volumes=[{"name": "v", "persistentVolumeClaim": {"claimName": "data"}}]))
    lab.apply(manifests.pod("needs", container={"envFrom": [{"configMapRef": {"name": "colours"}}]}))
    lab.apply(manifests.pod("deaf", container={"readinessProbe": {"httpGet": {"port": 81}}}), manifests.service("deaf"))
    lab.apply(manifests.pod("sick", container={"livenessProbe": {"httpGet": {"port": 81}, "periodSeconds": 3}}))
    leak = {
        "command": ["stress", "--bigheap", "1", "--bigheap-growth", "10M"],
        "resources": {"limits": {"memory": "64Mi"}},
    }
    lab.apply(manifests.pod("hungry", image="polinux/stress", container=leak), manifests.service("lonely"), then_s=25)
    tells(lab.why("big"), "You applied Deployment big", "had 0 of 1 Pods", "Insufficient cpu", "will retry")
    tells(lab.why("typo"), "You applied Pod typo", "cannot pull nginx:nope", "keeps trying")
    tells(lab.why("claims"), "You applied", 'persistentvolumeclaim "data" not found')
    tells(lab.why("sick"), "You applied", "sick fail its liveness probe [3 × periodSeconds=3]", "killed sick")
    tells(lab.why("hungry"), "You applied", "out of memory [limits.memory=64Mi]")
    tells(lab.why(service("deaf")), "You applied", "deaf fail its readiness probe", "no matching Pod is ready")
    tells(lab.why(service("lonely")), "You applied", "app=lonely: no Pod has these labels")
    stuck_ns = lab.now_ns
    lab.apply(manifests.config_map("colours", sky="blue"), then_s=20)
    tells(lab.why("needs"), "You applied Pod needs", '"colours" not found', "You applied ConfigMap colours", "started")
    assert lab.why("needs", stuck_ns).lines[-2].running, "in the past it still waits"
    lab.type("kubectl delete pod typo claims deaf sick hungry --wait=false", 1)


def test_the_countdown_to_a_restart_ends_when_the_container_starts(lab: Lab) -> None:
    crashes = {"command": ["sh", "-c", "sleep 2; exit 3"]}
    lab.apply(manifests.pod("loop", image="busybox:1.36", container=crashes), then_s=10)
    wait = lab.countdown(lab.address("loop"))
    assert wait.kind == "restart" and wait.due_ns - wait.from_ns == 10 * SECOND
    tells(lab.why("loop"), "You applied", "exited with code 3", "is waiting before the next restart [back-off 10s]")
    lab.wait((wait.due_ns - lab.now_ns) / SECOND + 1)
    assert lab.countdown(wait.address) is None
    assert 0 <= lab.why("loop").lines[-1].end_ns - wait.due_ns < SECOND
    lab.type("kubectl delete pod loop --wait=false", 1)


def test_what_others_withhold_is_part_of_the_answer(lab: Lab) -> None:
    size = {"requests": {"storage": "1Gi"}}
    claim = {"storageClassName": "gold", "accessModes": ["ReadWriteOnce"], "resources": size}
    marker = {
        "command": ["sh", "-c", "touch /tmp/ok; sleep 9999"],
        "readinessProbe": {"exec": {"command": ["cat", "/tmp/ok"]}, "periodSeconds": 1},
    }
    lab.apply({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "slow"}, "spec": claim})
    lab.apply(manifests.pod("store", volumes=[{"name": "v", "persistentVolumeClaim": {"claimName": "slow"}}]))
    lab.apply(manifests.pod("marked", image="busybox", container=marker), manifests.config_map("sizes"), then_s=6)
    lab.type("kubectl delete configmap sizes", 1)
    lab.type("kubectl exec marked -- rm /tmp/ok", 0.5)
    for name, change in {"deaf": {"targetPort": 8080}, "nameless": {"targetPort": "gone"}, "outer": {}}.items():
        spec = {"selector": {"app": "web"}, "ports": [{"port": 80, **change}], "type": "LoadBalancer"}
        lab.apply({**manifests.service(f"{name}-door"), "spec": spec | ({"type": "ClusterIP"} if change else {})})
    lab.apply(manifests.pod("late", container={"envFrom": [{"configMapRef": {"name": "sizes"}}]}), then_s=8)
    tells(lab.why("late"), "You ran kubectl delete configmap sizes", "You applied Pod late", '"sizes" not found')
    tells(lab.why("marked"), "You applied", "You ran kubectl exec marked -- rm", "marked fail its readiness probe")
    tells(lab.why("store"), "You applied", 'slow: storageclass.storage.k8s.io "gold" not found', "will retry")
    tells(lab.why(service("deaf-door")), "You applied", "3 of 3", "listens on 80 [spec.ports[0].targetPort=8080]")
    tells(lab.why(service("nameless-door")), "You applied", "no container has [spec.ports[0].targetPort=gone]")
    tells(lab.why(service("outer-door")), "You applied", "no cloud")
    assert "listen" not in text_of(lab.why(service("outer-door")))
    lab.type("kubectl delete pod store marked late --wait=false", 1)


def test_a_preempted_pod_leads_back_to_the_pod_that_took_its_place(lab: Lab) -> None:
    cores = int(
        lab.run.projections.objects.by_key["/registry/minions/worker-1"].document["status"]["allocatable"]["cpu"]
    )
    cpu = f"{cores * 600}m"
    lab.apply(manifests.deployment("low", replicas=4, cpu=cpu), then_s=4)
    lab.type("kubectl create priorityclass high --value=1000", 1)
    lab.apply(
        manifests.pod("vip", priorityClassName="high", container={"resources": {"requests": {"cpu": cpu}}}), then_s=8
    )
    tells(lab.why("low"), "You applied Pod vip", "Pods to evict", "preempted low-", "had 3 of 4", "Insufficient cpu")
    tells(lab.why("vip"), "You applied Pod vip", "Pods to evict", "preempted low-", "Scheduler chose", "started")
    lab.type("kubectl delete deployment/low pod/vip", 3)


def test_a_silent_node_with_its_countdowns(lab: Lab) -> None:
    patient = manifests.deployment("shop", replicas=1)
    patient["spec"]["template"]["spec"]["tolerations"] = [
        {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 20}
    ]
    lab.apply(patient, then_s=5)
    node, old = lab.pod("shop")["spec"]["nodeName"], lab.address("shop")
    assert lab.countdown(f"host:{node}") is None
    fault = lab.run.actions.fault("crash-process", component=f"{node}/kubelet")
    lab.wait(8)
    early_ns, silence = lab.now_ns, lab.countdown(f"host:{node}")
    lab.wait(50)
    eviction = lab.countdown(old)
    assert lab.countdown(f"host:{node}") is None
    lab.wait(25)
    story = lab.why("shop")
    tells(
        story,
        f"You killed kubelet on {node}",
        "NotReady [node-monitor-grace-period=50s]",
        "[tolerationSeconds=20]",
        "had 0 of 1 Pods",
        "Scheduler chose",
        "started",
    )
    for wait, line in ((silence, story.lines[1]), (eviction, story.lines[2])):
        assert 0 <= line.end_ns - wait.due_ns < SECOND // 10, "the countdown was right"
    tells(lab.why(old), "You killed", "evicted", "stays Terminating")
    tells(lab.why(f"host:{node}", early_ns), "You killed", "still waiting for a heartbeat")
    tells(lab.story(fault), "You killed", "NotReady", "evicted", "started")
    lab.run.actions.fault("restart-process", component=f"{node}/kubelet")
    lab.wait(5)
    *_, restarted, ready = lab.why(f"host:{node}").lines  # an earlier test may have uncordoned this node
    assert "restarted kubelet" in text_of(restarted.text) and "Ready" in text_of(ready.text)


def test_a_component_that_is_down_is_part_of_the_answer(lab: Lab) -> None:
    lab.run.actions.fault("crash-process", component=state.leader_of(lab.run, "kube-scheduler"))
    lab.apply(manifests.pod("late"), then_s=3)
    tells(lab.why("late"), "You killed kube-scheduler", "You applied Pod late", "has not looked at the Pod yet")
    lab.wait(25)
    tells(lab.why("late"), "You killed kube-scheduler", "[leader-elect-lease-duration=15s]", "Scheduler chose")


def test_a_cause_that_is_no_longer_kept_is_admitted(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    log = facts.FactLog()
    log.causes, log.began_ns = lab.history, 0
    monkeypatch.setattr(facts, "FACTS_KEPT", 2)
    monkeypatch.setattr(lab.run.projections.causal, "log", log)
    event, cause = lab.history.event(lab.apply(manifests.config_map("any"))), None
    for kind in ("cordoned", "uncordoned", "cordoned"):
        cause = log.add(facts.CausalFact(kind, "host:worker-1", "somebody", kind), event, cause)
    tells(lab.why("host:worker-1"), "no longer has a record of the earlier causes", "cordoned")


def test_a_short_power_failure_and_a_pinned_pod_have_their_own_causes() -> None:
    lab = Lab()
    pinned = manifests.pod("pinned")
    pinned["spec"]["nodeSelector"] = {"kubernetes.io/hostname": "worker-2"}
    lab.apply(pinned, then_s=10)
    lab.run.actions.fault("crash-host", host="worker-2")
    lab.wait(4)
    lab.run.actions.fault("restart-host", host="worker-2")
    lab.wait(25)
    tells(lab.why("pinned"), "applied", "turned off worker-2", "turned on worker-2", "restarted")
    tells(lab.why("host:worker-2"), "turned off worker-2", "turned on worker-2")

    lab.type("kubectl cordon worker-3")
    lab.type("kubectl taint node worker-2 busy=yes:NoSchedule")
    lab.apply({**pinned, "metadata": {"name": "late"}}, then_s=2)
    tells(lab.why("late"), "kubectl taint", "applied", "untolerated taint")
    assert "worker-3" not in text_of(lab.why("late"))
