"""Tasks of Kubernetes' documentation that need several components together, done in one small cluster.

Sources: "Handling retriable and non-retriable pod failures", "Indexed Job", "Using RBAC Authorization",
"Certificate Signing Requests", "Resource Quotas", "Run a Replicated Stateful Application", "Using Source IP".
"""

from __future__ import annotations

from typing import Any

import kube
import orjson
import pytest
from certificate_requests import certificate_request
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.run.simulation import Simulation

RBAC = "rbac.authorization.k8s.io/v1"


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    config = default_config()
    config = config.replace(control_planes=config.control_planes[:1], workers=config.workers[:2])
    client = TerminalClient(Simulation(7, config))
    client.run("kubectl rollout status -n kube-system deployment/coredns", limit_s=60)
    return client


def create(terminal: TerminalClient, obj: dict[str, Any]) -> None:
    assert "created" in terminal.run(f"kubectl create -f - <<'EOF'\n{orjson.dumps(obj).decode()}\nEOF")


def job(terminal: TerminalClient, name: str, script: str, rule: dict[str, Any], **spec: Any) -> None:
    main = kube.container(image="busybox", command=["sh", "-c", script])
    spec |= {
        "podFailurePolicy": {"rules": [rule]},
        "template": {"spec": {"restartPolicy": "Never", "containers": [main]}},
    }
    create(terminal, kube.thing("Job", name, version="batch/v1", spec=spec))


def status(terminal: TerminalClient, name: str) -> dict[str, Any]:
    found: dict[str, Any] = orjson.loads(terminal.run(f"kubectl get {name} -o json"))["status"]
    return found


def test_a_rule_fails_one_index_without_a_retry(terminal: TerminalClient) -> None:
    rule = {"action": "FailIndex", "onExitCodes": {"operator": "In", "values": [2]}}
    job(terminal, "parts", "exit $JOB_COMPLETION_INDEX", rule, completions=3, parallelism=3, completionMode="Indexed",
        backoffLimitPerIndex=1)
    terminal.wait(20)
    found = status(terminal, "job/parts")
    assert (found["completedIndexes"], found["failedIndexes"], found["failed"]) == ("0", "1,2", 3)


def test_a_condition_that_somebody_adds_to_a_pod_fails_its_job(terminal: TerminalClient) -> None:
    job(terminal, "marked", "sleep 99", {"action": "FailJob", "onPodConditions": [{"type": "Hopeless"}]})
    pod = terminal.run("sleep 3; kubectl get pod -l job-name=marked -o name").strip()
    patch = '{"status": {"conditions": [{"type": "Hopeless", "status": "True"}]}}'
    terminal.run(f"kubectl patch {pod} --subresource=status -p '{patch}'; kubectl delete {pod} --now; sleep 2")
    assert "has condition Hopeless matching FailJob rule" in status(terminal, "job/marked")["conditions"][-1]["message"]


def test_a_labelled_role_adds_its_rules_to_the_role_edit(terminal: TerminalClient) -> None:
    ask = "kubectl auth can-i create endpoints --as=editor"
    assert terminal.run(f"kubectl create rolebinding editor --clusterrole=edit --user=editor; {ask}").endswith("no\n")
    labels = {"rbac.authorization.k8s.io/aggregate-to-edit": "true"}
    rules = [{"apiGroups": [""], "resources": ["endpoints"], "verbs": ["create"]}]
    create(
        terminal,
        kube.thing("ClusterRole", "more", version=RBAC, namespace="", metadata={"labels": labels}, rules=rules),
    )
    assert terminal.run(f"sleep 1; {ask}") == "yes\n"


def test_an_approver_needs_the_right_for_the_signer(terminal: TerminalClient) -> None:
    group = ["certificates.k8s.io"]
    requests = ["certificatesigningrequests", "certificatesigningrequests/approval"]
    rules = [
        {"apiGroups": group, "resources": requests, "verbs": ["get", "update"]},
        {"apiGroups": group, "resources": ["signers"], "resourceNames": ["example.com/ours"], "verbs": ["approve"]},
    ]
    create(terminal, kube.thing("ClusterRole", "approver", version=RBAC, namespace="", rules=rules))
    terminal.run("kubectl create clusterrolebinding approver --clusterrole=approver --user=approver")
    request = certificate_request("jane")
    for name, answer in (("ours", "approved"), ("theirs", "not permitted to approve")):
        spec = {"signerName": f"example.com/{name}", "usages": ["client auth"], "request": request}
        create(
            terminal, kube.thing("CertificateSigningRequest", name, version=f"{group[0]}/v1", namespace="", spec=spec)
        )
        assert answer in terminal.run(f"kubectl certificate approve {name} --as=approver")


def test_a_quota_counts_only_the_claims_of_its_attributes_class(terminal: TerminalClient) -> None:
    scope = {"matchExpressions": [{"scopeName": "VolumeAttributesClass", "operator": "In", "values": ["fast"]}]}
    create(
        terminal,
        kube.thing("ResourceQuota", "fast", spec={"hard": {"requests.storage": "9Gi"}, "scopeSelector": scope}),
    )
    terminal.wait(1)
    for name in ("fast", "slow"):
        spec = {"volumeAttributesClassName": name, "accessModes": ["ReadWriteOnce"],
                "resources": {"requests": {"storage": "2Gi"}}}
        create(terminal, kube.thing("PersistentVolumeClaim", name, spec=spec))
    assert status(terminal, "quota/fast")["used"] == {"requests.storage": "2Gi"}


def test_a_mysql_server_starts_from_the_copy_that_another_one_streams(terminal: TerminalClient) -> None:
    mounts, volumes = [{"name": "data", "mountPath": "/var/lib/mysql"}], [{"name": "data", "emptyDir": {}}]
    server = kube.container(
        "db", "mysql:5.7", volumeMounts=mounts, env=[{"name": "MYSQL_ALLOW_EMPTY_PASSWORD", "value": "1"}]
    )

    def backup(script: str) -> dict[str, Any]:
        image = "gcr.io/google-samples/xtrabackup:1.0"
        return kube.container("backup", image, command=["bash", "-c", script], volumeMounts=mounts)

    sends = backup("ncat --listen --send-only 3307 -c 'xtrabackup --backup --stream=xbstream'")
    create(terminal, kube.pod("old", server, sends, volumes=volumes, metadata={"labels": {"db": "old"}}))
    terminal.run(
        "kubectl expose pod old --port=3307; sleep 22; kubectl exec old -c db -- mysql -e 'create database shop'"
    )
    receives = backup("ncat --recv-only old 3307 | xbstream -x -C /var/lib/mysql && xtrabackup --prepare")
    create(terminal, kube.pod("new", server, initContainers=[receives], volumes=volumes))
    assert "shop" in terminal.run("sleep 25; kubectl exec new -c db -- mysql -e 'show databases'")


def test_echoserver_names_its_client(terminal: TerminalClient) -> None:
    terminal.run("kubectl run echo --image=registry.k8s.io/echoserver:1.10; sleep 5")
    assert "client_address=10.0.0.11\n" in terminal.run(f"curl -s {status(terminal, 'pod/echo')['podIP']}:8080")


def test_a_deployment_is_changed_through_its_scale_and_a_saved_configuration(terminal: TerminalClient) -> None:
    terminal.run("kubectl create deploy pair --image=nginx --dry-run=client -o kyaml > pair.yaml")
    assert terminal.run("head -3 pair.yaml") == '---\n{\n  apiVersion: "apps/v1",\n'
    assert terminal.run("cat pair.yaml | kubectl create -f /dev/stdin") == "deployment.apps/pair created\n"
    assert terminal.run("kubectl replace --save-config -f pair.yaml") == "deployment.apps/pair replaced\n"
    assert "Warning" not in terminal.run("kubectl apply -f pair.yaml")
    patch = "kubectl patch deploy pair --subresource=scale --type=merge -p '{\"spec\":{\"replicas\":2}}'"
    assert terminal.run(patch) == "scale.autoscaling/pair patched\n"
    terminal.run("kubectl rollout status deploy/pair", limit_s=90)
    assert terminal.run("kubectl exec deploy/pair -- echo here") == "here\n"
    assert terminal.run("kubectl logs deploy/pair").startswith("Found 2 pods")
    terminal.run("kubectl delete deploy pair")


def test_openssl_makes_a_certificate_for_a_tls_secret(terminal: TerminalClient) -> None:
    terminal.run("openssl req -x509 -nodes -days 365 -newkey rsa:2048 -keyout own.key -out own.crt -subj /CN=shop "
                 "-addext 'subjectAltName = DNS:shop.example,IP:10.0.0.9'")
    assert terminal.run("kubectl create secret tls own --key own.key --cert own.crt") == "secret/own created\n"
    shown = terminal.run("openssl x509 -in own.crt -noout -issuer -enddate -ext subjectAltName")
    assert "issuer=CN=shop" in shown and "2027 GMT" in shown and "DNS:shop.example, IP Address:10.0.0.9" in shown
