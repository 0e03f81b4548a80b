"""*Why?* when a controller's request fails, a container is restarted, or two faults meet."""

import json

import pytest
from asking import demo, small, workload
from own_applications import text_of

pytestmark = pytest.mark.integration

NO_DELETION = """
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: keep}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [pods]}]}
  validations: [{expression: "false", message: Pods are kept}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: keep}
spec: {policyName: keep, validationActions: [Deny]}
"""


def test_a_refused_deletion_is_quoted_until_it_succeeds():
    cluster = small()
    agent = workload("agent", kind="DaemonSet")
    agent["spec"].pop("replicas", None)
    cluster.apply(text_of(workload("web", 2), workload("db", 2, kind="StatefulSet"), agent))
    cluster.apply(NO_DELETION)
    cluster.run("kubectl scale deployment/web statefulset/db --replicas=1")
    cluster.run("kubectl set image daemonset/agent '*=nginx:1.28'")
    cluster.run(f"kubectl taint node {cluster.node_of('db-0')} a=b:NoExecute; sleep 8")
    for thing in ("deployments/web", "statefulsets/db", "daemonsets/agent", "db-0"):
        cluster.assert_answer(thing, "last request of the", "Pods are kept", "tries again at", tone="bad")
    cluster.run("kubectl delete validatingadmissionpolicybinding keep")
    cluster.wait(30)
    cluster.assert_answer("deployments/web", "nothing to do", tone="ok")


def test_a_node_controller_without_permissions_does_not_promise_a_past_deadline():
    cluster = small()
    cluster.run("kubectl delete clusterrolebinding system:controller:node-controller")
    cluster.fault("crash-host", 70, host="worker-1")
    assert "only at" not in cluster.assert_answer("host:worker-1", "node-lifecycle controller", "worker-1 is off")


def test_a_deleted_pod_waits_until_its_kubelet_watches_again():
    cluster = small()
    cluster.apply(text_of(workload("web")))
    name = cluster.pod("web")["metadata"]["name"]
    cluster.fault("crash-host", 30, host="cp-1")
    cluster.fault("heal-all", 8)
    cluster.run(f"kubectl delete pod {name} --wait=false")
    cluster.assert_answer(name, "stays Terminating", "has lost its watch", "tries again at")
    cluster.wait(70)
    assert name not in cluster.run("kubectl get pods")


def test_after_its_quota_is_deleted_a_workload_waits_for_the_next_attempt():
    cluster = small()
    cluster.run("kubectl create quota few --hard=pods=1; sleep 2")
    cluster.apply(text_of(workload("web", 2)))
    cluster.wait(40)
    assert "ResourceQuota" in cluster.records("problem")[0].title.en
    cluster.run("kubectl delete quota few; sleep 6")
    cluster.assert_answer(
        "deployments/web", "refused the last attempt", "tries again at", "even if the cause is removed"
    )
    assert "ResourceQuota" not in cluster.records("problem")[0].title.en


def test_a_service_without_pods_leads_to_its_workload_and_a_wrong_port_to_its_field():
    cluster = small()
    cluster.apply(text_of(workload("web"), workload("idle", 0), workload("huge", pod={"priorityClassName": "none"})))
    for name in ("web", "idle", "huge"):
        cluster.run(f"kubectl expose deployment {name} --port=80 --target-port=8080")
    cluster.wait(10)
    assert "selector" not in cluster.assert_answer("services/idle", "Deployment idle", "scaled to 0")
    cluster.assert_answer("services/huge", "has no Pods", "PriorityClass", "tries again at")
    cluster.assert_answer("services/web", "targetPort=8080", tone="bad")
    node = cluster.node_of("web")
    cluster.fault("crash-host", 1, host=node)
    cluster.run("kubectl scale deployment web --replicas=0; sleep 5")
    cluster.assert_answer("deployments/web", "wants no Pods", "cannot confirm", f"{node} is off", tone="bad")


def test_a_crash_loop_is_never_blamed_on_the_readiness_probe():
    cluster = demo()
    cluster.click("broken-version", "deployments/api", 20)
    cluster.assert_answer("deployments/api", "api:broken")
    for _ in range(60):
        cluster.wait(0.5)
        assert "probe" not in cluster.assert_answer("deployments/api", "exited with code 1", tone="bad")


def test_a_restart_names_the_probe_or_the_reboot_behind_it():
    cluster = demo()
    cluster.fault("hang-container", 5, pod=f"shop/{cluster.pod('cart')['metadata']['name']}")
    while not cluster.pod("cart")["status"]["containerStatuses"][0]["restartCount"]:
        cluster.wait(5)
    cluster.wait(15)
    cluster.assert_answer("cart", "failed its liveness probe, so the kubelet restarted it", "was hung")
    cluster.fault("crash-host", 2, host=cluster.node_of("cart"))
    cluster.fault("heal-all", 45)
    cluster.assert_answer("cart", "when its machine went off", "restarted it")


def test_two_faults_are_each_named_once():
    cluster = demo()
    node = cluster.node_of("cart")
    other = next(each for each in ("worker-1", "worker-2") if each != node)
    for host in ("cp-2", "cp-3"):
        cluster.simulation.actions.fault("crash-process", component=f"{host}/etcd")
    cluster.fault("crash-host", 30, host=node)
    cluster.assert_answer("services/cart", f"{node} is off", "last copy", "no quorum")
    assert cluster.assert_answer(f"host:{other}").count("no quorum") == 1


def test_a_node_that_has_shut_down_is_not_waited_for():
    cluster = small()
    cluster.fault("shutdown-host", 40, host="worker-1")
    assert "heartbeat" not in cluster.assert_answer("host:worker-1", "has reported", "NotReady", "was shut down")
    cluster.fault("fill-disk", 0.1, host="worker-2")
    cluster.assert_answer("host:worker-2", "is Ready", "does not show that", "disk", tone="wait")


def test_the_log_of_a_failed_program_is_quoted_as_it_was_then():
    cluster = small()
    two = workload("two")
    containers = two["spec"]["template"]["spec"]["containers"]
    containers.append({**containers[0], "name": "second", "ports": []})
    counts = {"image": "busybox:1.36", "command": ["sh", "-c", "echo x >> /d/n; echo run $(wc -l < /d/n) {a}; exit 3"],
              "volumeMounts": [{"name": "d", "mountPath": "/d"}]}
    cluster.apply(text_of(two, workload("counts", container=counts, pod={"volumes": [{"name": "d", "emptyDir": {}}]})))
    cluster.run("kubectl run once --image=busybox:1.36 --restart=Never -- sh -c 'printf unfinished; exit 2'")
    cluster.run("kubectl run mute --image=busybox:1.36 --restart=Never -- false")
    cluster.wait(8)
    then_ns, then = cluster.now_ns, cluster.assert_answer("counts", "code 3", "had logged “run ", " {a}”", tone="bad")
    cluster.wait(40)
    assert cluster.assert_answer("counts", "had logged") != then == cluster.assert_answer("counts", at_ns=then_ns)
    cluster.assert_answer("deployments/two", "nginx:1.27", "Address already in use", tone="bad")
    cluster.assert_answer("once", "code 2", "“unfinished”")
    cluster.assert_answer("mute", "code 1", "does not know", "logged nothing")


def test_the_history_of_a_workload_has_the_fault_or_failure_that_its_answer_names():
    cluster = small()
    cluster.apply(text_of(workload("web", 3)))
    cluster.wait(10)
    node = cluster.node_of("web")
    cluster.fault("hang-process", 20, component=f"{node}/kubelet")
    cluster.assert_answer("deployments/web", node, "hung", tone="bad")
    assert node in cluster.story("deployments/web").lines[-1].text.en
    cluster.fault("heal-all", 10)
    cluster.run("kubectl create job once --image=busybox:1.36 -- cat /nothing; sleep 8")
    assert "/nothing" in cluster.story("jobs/once").lines[-1].detail
    assert all(node not in line.text.en for line in cluster.story("deployments/web").lines)


def test_a_finished_pod_keeps_its_deleted_claim_and_stops_a_budget():
    cluster = small()
    cluster.apply("""
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},
 spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: once}, spec: {template: {spec: {restartPolicy: Never,
 volumes: [{name: d, persistentVolumeClaim: {claimName: data}}],
 containers: [{name: c, image: "busybox:1.36", command: ["true"], volumeMounts: [{name: d, mountPath: /d}]}]}}}}
""")
    cluster.run("kubectl create pdb batch --selector=job-name=once --max-unavailable=1")
    cluster.wait(20)
    cluster.run("kubectl delete pvc data --wait=false; sleep 3")
    cluster.assert_answer("poddisruptionbudgets/batch", "selects Pod once-", "scale subresource", tone="bad")
    cluster.assert_answer("persistentvolumeclaims/data", "stays Terminating while Pod once-", "has finished")
    cluster.run("kubectl delete job once; sleep 5")
    assert "data" not in cluster.run("kubectl get pvc")


def test_a_service_is_not_wrong_about_the_pods_and_ports_that_do_match():
    cluster = small()
    web = workload("web", container={"ports": [{"name": "http", "containerPort": 80}]})
    cache = workload("cache", container={"image": "redis:7", "ports": [{"containerPort": 6379}]})
    for each in (web, cache):
        each["spec"]["template"]["metadata"]["labels"] = {**each["spec"]["selector"]["matchLabels"], "tier": "all"}
    cluster.apply(text_of(web, cache))
    for name, port in (("number", "80"), ("named", "http"), ("udp", "http --protocol=UDP")):
        cluster.run(f"kubectl expose deployment web --name={name} --selector=tier=all --port=80 --target-port={port}")
    cluster.wait(20)
    cluster.assert_answer("services/number", "not every Pod", "also selects Pod cache-", "spec.selector", tone="bad")
    cluster.assert_answer("services/named", "also selects Pod cache-")
    cluster.assert_answer("services/udp", "name and protocol", "declares that port as TCP", tone="bad")


def test_a_pod_that_its_liveness_probe_kills_before_it_is_ready_says_so_first():
    cluster = small()
    probe = {"exec": {"command": ["cat", "/tmp/ready"]}, "initialDelaySeconds": 8, "failureThreshold": 1}
    cluster.apply(text_of(workload("slow", container={"livenessProbe": probe, "readinessProbe": probe})))
    while not cluster.pod("slow")["status"].get("containerStatuses", [{}])[0].get("restartCount"):
        cluster.wait(1)
    cluster.assert_answer("slow", "failed its liveness probe, so the kubelet restarted it", "/tmp/ready", tone="bad")


@pytest.mark.parametrize(("script", "quote"), [
    ("echo ERROR cache miss; sleep 4; echo failed to connect; echo bye; exit 1", "failed to connect"),
    ("echo ERROR cache miss; echo FATAL disk gone; sleep 3; echo bye; exit 1", "FATAL disk gone"),
    ("echo 시작; echo 오류: 연결 불가; echo 종료; exit 1", "오류: 연결 불가"),
    (r"printf '\033[31mERROR\033(B\033[?25h in colour\n'; echo advice; exit 139", "ERROR in colour"),
    (f"echo {'가' * 300}; exit 1", f"{'가' * 80} …"),
], ids=["earlier error", "fatal", "Korean", "colours", "wide"])
def test_the_line_that_explains_a_failure_is_quoted_and_no_sidecar_is_blamed(script, quote):
    cluster = small()
    sidecar = {"name": "proxy", "image": "busybox:1.36", "restartPolicy": "Always", "command": ["sleep", "999"]}
    cluster.apply(json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "once"}, "spec": {
        "restartPolicy": "Never", "terminationGracePeriodSeconds": 1, "initContainers": [sidecar],
        "containers": [{"name": "app", "image": "busybox:1.36", "command": ["sh", "-c", script]}],
    }}))
    cluster.wait(15)
    cluster.assert_answer("once", "Container app of", f"“{quote}”", tone="bad")


def test_a_refused_eviction_does_not_hide_a_crash():
    cluster = demo()
    node = cluster.node_of("cart")
    cluster.run("kubectl -n shop create pdb cart --selector=app=cart --min-available=1; sleep 2")
    cluster.run(f"kubectl drain {node} --ignore-daemonsets --timeout=6s")
    cluster.assert_answer("cart", "has refused the eviction")
    cluster.fault("crash-loop", 20, pod=f"shop/{cluster.pod('cart')['metadata']['name']}")
    for thing in ("cart", "deployments/cart", "poddisruptionbudgets/cart"):
        cluster.assert_answer(thing, "injected fault", tone="bad")
    cluster.assert_answer(f"host:{node}", "cannot be drained", "allows no eviction", "injected fault")


def test_a_held_rollout_does_not_say_that_an_old_pod_serves_from_a_machine_that_is_off():
    cluster = demo()
    node = cluster.node_of("cart")
    cluster.fault("crash-loop", 5, pod=f"shop/{cluster.pod('cart')['metadata']['name']}")
    cluster.fault("heal-all", 30)
    cluster.click("broken-version", "deployments/cart", 20)
    cluster.assert_answer("deployments/cart", "serving")
    cluster.fault("crash-host", 1, host=node)
    for seconds in (5, 60):
        cluster.wait(seconds)
        assert "serving" not in cluster.assert_answer("deployments/cart", "held back", f"{node} is off", tone="bad")
        history = " ".join(line.text.en for line in cluster.story("deployments/cart").lines)
        assert f"turned off {node}" in history and "keeps crashing" not in history


def test_a_held_rollout_names_its_failing_new_pod_while_some_old_ones_are_heard_from():
    cluster = demo()
    node = cluster.node_of("api")
    cluster.click("broken-version", "deployments/api", 20)
    cluster.fault("hang-process", 3, component=f"{node}/kubelet")
    assert "serving" not in cluster.assert_answer("deployments/api", "held back", "api:broken")


def test_a_workloads_history_leaves_out_what_its_pod_has_recovered_from():
    cluster = demo()
    cluster.fault("crash-host", 60, host=cluster.node_of("cart"))
    cluster.fault("heal-all", 60)
    cluster.fault("crash-loop", 40, pod=f"shop/{cluster.pod('cart')['metadata']['name']}")
    history = " ".join(line.text.en for line in cluster.story("deployments/cart").lines)
    assert "keeps crashing" in history and "exited with code 1" in history and "worker" not in history


def test_a_headless_service_forwards_nothing_and_a_job_names_its_deadline_early():
    cluster = small()
    cluster.apply(text_of(workload("web")))
    cluster.run("kubectl expose deployment web --port=80 --target-port=9999 --cluster-ip=None")
    cluster.apply("""{apiVersion: batch/v1, kind: Job, metadata: {name: late}, spec: {activeDeadlineSeconds: 8,
        template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: [sleep, "500"]}]}}}}""")
    cluster.wait(12)
    cluster.assert_answer("services/web", "DNS lists", "headless", tone="ok")
    cluster.assert_answer("jobs/late", "marked as failed", "deadline", "SIGTERM")
