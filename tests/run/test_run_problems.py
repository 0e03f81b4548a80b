"""The list of problems names what blocks a node, a workload or a Pod, and whether a repair would end it."""

import json
from pathlib import Path

import pytest
from watched_cluster import WatchedCluster, watched

from orrery.cluster import parse
from orrery.run.diagnosis.stalls import stuck
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

DRIVER = Path(__file__).parents[2] / "examples" / "storage.yaml"
HOSTNAME, REQUIRED = "kubernetes.io/hostname", "requiredDuringSchedulingIgnoredDuringExecution"
WEB_PODS = {"matchLabels": {"app": "web"}}
APART = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: apart}
spec:
  replicas: 3
  selector: {matchLabels: {app: apart}}
  template:
    metadata: {labels: {app: apart}}
    spec:
      tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 1}]
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: apart}}}
      containers: [{name: main, image: "nginx:1.27"}]
"""
SHARING = """
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: zonal, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
"""
USER = """
apiVersion: v1
kind: Pod
metadata: {name: NAME}
spec:
  nodeSelector: {kubernetes.io/hostname: NODE}
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /data}]}]
"""


def problems(cluster, about="workload"):
    return [(each.text.en, each.needs_edit) for each in cluster.records("problem") if each.about == about]


def test_replicas_that_fail_alike_are_one_problem_with_their_field():
    cluster = watched()
    cluster.run("kubectl create deployment web --image=nginx:1.999 --replicas=3; sleep 20")
    ((text, needs_edit),) = problems(cluster)
    assert text.startswith("3 web Pods are not running: ") and needs_edit
    assert text.endswith("tag that the registry does not have. (spec.containers[0].image=nginx:1.999)")
    assert "레지스트리에 없는" in cluster.records("problem")[0].text.ko
    cluster.run("kubectl set image deployment/web nginx=nginx:1.27")
    cluster.wait(40)
    assert problems(cluster) == []


def test_a_rule_is_blamed_only_if_a_repair_would_not_help():
    cluster = watched()
    cluster.apply(APART)
    cluster.fault("crash-host", 70, host="worker-1")
    ((text, needs_edit),) = problems(cluster)
    assert "is waiting for a node." in text and "spec." not in text and not needs_edit
    cluster.fault("heal-all", 40)
    assert problems(cluster) == []
    cluster.run("kubectl scale deployment apart --replicas=4; sleep 2")
    ((text, needs_edit),) = problems(cluster)
    assert "forbids it to share a kubernetes.io/hostname with any Pod that matches app=apart" in text and needs_edit


def test_a_pod_that_is_not_ready_is_a_problem_only_with_a_reason():
    cluster = watched()
    for name, probe in (("deaf", "httpGet: {port: 81}"), ("slow", "httpGet: {port: 80}, initialDelaySeconds: 300")):
        spec = f"{{containers: [{{name: main, image: 'nginx:1.27', readinessProbe: {{{probe}}}}}]}}"
        cluster.apply(f"{{apiVersion: v1, kind: Pod, metadata: {{name: {name}}}, spec: {spec}}}")
    cluster.wait(40)
    ((text, _),) = problems(cluster)
    assert text.startswith("deaf is running but not ready. Pod deaf fails its readiness probe: port 81 refuses")


def test_refused_pods_are_a_problem_although_none_exists():
    cluster = watched()
    cluster.run("kubectl label namespace default pod-security.kubernetes.io/enforce=restricted")
    cluster.run("kubectl create deployment web --image=nginx:1.27; sleep 2")
    ((text, needs_edit),) = problems(cluster)
    assert text.startswith("The API server has rejected Pods for web.") and "Pod Security level restricted" in text
    assert needs_edit


def test_a_pod_waits_for_a_disk_that_another_node_holds():
    cluster = watched()
    cluster.run("kubectl label nodes --all --overwrite topology.kubernetes.io/zone=one")
    cluster.apply(DRIVER.read_text())
    cluster.apply(SHARING)
    for name, node in (("first", "worker-1"), ("second", "worker-2")):
        cluster.apply(USER.replace("NAME", name).replace("NODE", node))
    cluster.wait(30)
    ((text, _),) = problems(cluster)
    assert "Pod second is waiting for a disk that is attached to another node" in text


def test_a_node_that_is_not_ready_has_its_cause_and_its_pods_are_not_listed():
    cluster = watched()
    cluster.run("kubectl create deployment web --image=nginx:1.27 --replicas=3; sleep 10")
    cluster.fault("hang-process", 70, component="worker-2/kubelet")
    assert problems(cluster, "node") == [("The node worker-2 is NotReady: kubelet is hung on worker-2.", False)]
    assert problems(cluster) == []


def test_an_api_server_that_the_load_balancer_cannot_reach_gets_no_tick():
    cluster = watched()
    cluster.fault("cut-link", 2, a="cp-1", b="lb")
    (server,) = (each for each in cluster.records("component") if each.name == "kube-apiserver")
    assert server.blocked.en == "The load balancer cannot reach it: the link cp-1 – lb is cut."


def test_a_crashed_component_is_not_listed_again_as_its_pod():
    cluster = watched()
    cluster.fault("crash-process", 30, component="cp-1/kube-scheduler")
    assert "CrashLoopBackOff" in cluster.run("kubectl -n kube-system get pod kube-scheduler-cp-1")
    assert problems(cluster) == []


def test_the_list_recovers_from_an_error_in_a_rule(monkeypatch):
    cluster = watched()
    store = cluster.simulation.store
    with monkeypatch.context() as patch:
        patch.setattr(stuck, "of_pod", lambda *_: 1 / 0)
        cluster.run("kubectl create deployment web --image=nginx:1.999; sleep 20")
        cluster.wait(2)
        store.settle()
    assert {each.subject for each in store.marks if each.kind == "display-error"} == {"Problems"}
    cluster.wait(5)
    store.settle()
    (problem,) = (each for each in store.records.values() if each.type == "problem")
    assert "nginx:1.999" in problem.text.en


def test_a_used_up_quota_is_named():
    cluster = watched(shop=True)
    cluster.run("kubectl -n shop create quota few --hard=pods=2; sleep 2")
    cluster.run("kubectl -n shop scale deploy cart --replicas=2")
    cluster.wait(5)
    [problem] = cluster.records("problem")
    assert problem.title.en == "A ResourceQuota does not allow any more Pods for shop/cart."


def test_what_a_deleted_namespace_takes_away_is_blamed_on_it():
    cluster = watched(shop=True, visitors=True)
    cluster.run("kubectl run outsider --image=orrery/visitors:1.0 -- http://frontend.shop; sleep 10")
    cluster.run("kubectl delete namespace shop --wait=false; sleep 7")
    assert cluster.closing_line().endswith(": the namespace shop was deleted.")


def test_the_shop_fails_a_probe_with_a_wrong_path():
    cluster = watched(shop=True)
    probe = '{name: cart, readinessProbe: {httpGet: {path: /health}}}'
    cluster.run(f"kubectl -n shop patch deploy cart -p 'spec: {{template: {{spec: {{containers: [{probe}]}}}}}}'")
    cluster.wait(40)
    [problem] = cluster.records("problem")
    assert "is running but not ready" in problem.title.en and cluster.states()["cart"] == "up"
    assert "statuscode: 404" in cluster.run("kubectl -n shop get events")


def test_a_pod_that_a_label_has_taken_out_of_service_is_no_client():
    cluster = watched(shop=True)
    cluster.apply("""
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-api, namespace: shop}
spec: {podSelector: {matchLabels: {app: cart}}, ingress: [{from: [{podSelector: {matchLabels: {app: api}}}]}]}
""")
    cluster.run("kubectl -n shop label --overwrite $(kubectl -n shop get pods -l app=api -o name | head -1) app=other")
    cluster.wait(15)
    assert sum(each.name.startswith("api") for each in cluster.records("pod")) == 3
    assert {*cluster.states().values()} == {"up"}


def web(replicas, **spec):
    """Returns a Deployment whose Pods are evicted as soon as their node is unreachable."""
    leaving = {"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute"}
    spec |= {"containers": [{"name": "main", "image": "nginx:1.27"}]}
    spec |= {"tolerations": [leaving | {"tolerationSeconds": 1}]}
    labels = {"app": "web"}
    return json.dumps({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}, "spec": {
        "replicas": replicas, "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": spec},
    }})


def only_on(*nodes):
    term = {"matchExpressions": [{"key": HOSTNAME, "operator": "In", "values": nodes}]}
    return {"nodeAffinity": {REQUIRED: {"nodeSelectorTerms": [term]}}}


def test_a_pod_that_its_affinity_ties_to_a_dead_node_blames_the_affinity_and_gets_no_second_replica():
    cluster = watched()
    cluster.apply(web(1, affinity=only_on("worker-3")))
    cluster.run("kubectl expose deployment web --port=80; sleep 3")
    cluster.fault("crash-host", 5, host="worker-3")
    assert cluster.closing_line() == "web is down: worker-3 is off, and the web Pods cannot run anywhere else."
    assert cluster.records("consequence")[0].improvement is None
    cluster.wait(65)
    ((text, needs_edit),) = problems(cluster)
    assert text.endswith("The Pod's node affinity allows only worker-3, which is not ready.") and not needs_edit
    story = cluster.why(next(f"pod:{pod.uid}" for pod in cluster.records("pod") if not pod.node))
    assert any(line.endswith("none of the nodes that it may use is ready") for line in story)


@pytest.mark.parametrize(("affinity", "is_offered"), [
    (only_on("worker-1", "worker-2"), True),
    ({"podAntiAffinity": {REQUIRED: [{"topologyKey": HOSTNAME, "labelSelector": WEB_PODS}]}}, True),
    ({"podAffinity": {REQUIRED: [{"topologyKey": HOSTNAME, "labelSelector": WEB_PODS}]}}, False),
])
def test_a_second_replica_is_offered_only_if_the_scheduler_would_put_it_on_another_node(affinity, is_offered):
    cluster = watched()
    cluster.apply(web(1, affinity=affinity))
    cluster.run("kubectl expose deployment web --port=80; sleep 3")
    cluster.fault("crash-host", 5, host=cluster.node_of("web"))
    assert bool(cluster.records("consequence")[0].improvement) == is_offered


@pytest.mark.parametrize(("command", "state", "needs_edit"), [
    ("kubectl drain worker-2 --ignore-daemonsets", "cordoned", True),
    ("", "not ready", False),
    ("kubectl taint node worker-2 broken=yes:NoExecute", "tainted", True),
])
def test_a_hard_spread_still_counts_a_node_that_takes_no_pods(command, state, needs_edit):
    cluster = watched()
    spread = {"maxSkew": 1, "topologyKey": HOSTNAME, "whenUnsatisfiable": "DoNotSchedule", "labelSelector": WEB_PODS}
    cluster.apply(web(3, topologySpreadConstraints=[spread], affinity=only_on("worker-1", "worker-2", "worker-3")))
    if command:
        cluster.run(f"{command}; sleep 10")
    else:
        cluster.fault("crash-host", 70, host="worker-2")
    ((text, is_lasting),) = problems(cluster)
    assert is_lasting == needs_edit and text.endswith(
        f"The Pod's topology spread still counts worker-2 ({state}) as an empty domain, so any other node that could "
        "take the Pod would exceed maxSkew 1."
    )


def test_only_a_process_that_has_failed_is_shown_as_crashed():
    cluster = watched()
    cluster.run("kubectl delete node worker-2; ssh worker-1 sudo systemctl stop containerd")
    cluster.fault("crash-process", 100, component="worker-3/kube-proxy")
    cluster.run("ssh cp-1 sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp/")
    cluster.wait(30)
    assert {each.id: each.state for each in cluster.records("component") if each.state != "running"} == {
        "worker-1/containerd": "stopped", "worker-2/kube-proxy": "stopped", "cp-1/kube-scheduler": "stopped",
        "worker-3/kube-proxy": "crashed",
    }
    cluster.fault("restart-process", 1, component="worker-1/containerd")
    cluster.fault("crash-process", 1, component="worker-1/containerd")
    assert [each.state for each in cluster.records("component") if each.id == "worker-1/containerd"] == ["crashed"]


def test_the_lost_quorum_of_two_members_says_what_the_majority_is():
    two = parse("{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 2, workers: 1}")
    cluster = WatchedCluster(simulation=Simulation(7, two))
    cluster.wait(6)
    cluster.fault("crash-host", 5, host="cp-2")
    (outage,) = cluster.records("outage")
    assert "a majority of its members is 2 out of 2, but the largest working group has 1." in outage.why.en
