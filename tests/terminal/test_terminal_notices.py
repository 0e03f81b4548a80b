"""A setting without effect is named before the next prompt."""

import json
import re
from pathlib import Path

import pytest
from terminal_client import TerminalClient, default_run
from watched_cluster import WatchedCluster

from orrery import images
from orrery.images.addons.manifests import FOLDER
from orrery.images.catalogue import Catalogue

pytestmark = pytest.mark.integration

IGNORES = "ignores these settings (not simulated, or misspelt):"
MANIFESTS = "/etc/kubernetes/manifests"


def person(**arguments):
    return TerminalClient(default_run(), page=True, **arguments)


def notices(terminal, line, seconds=20):
    return [each for each in terminal.run(f"{line}; sleep {seconds}", limit_s=200).splitlines() if "[orrery]" in each]


def edited(name, change, kind="configmap", namespace="kube-system"):
    return f"kubectl -n {namespace} get {kind} {name} -o yaml | sed '{change}' | kubectl replace -f -"


@pytest.mark.parametrize(("line", "notice"), [
    (
        "ssh worker-2 'echo readOnlyPort: 10255 >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'",
        f"worker-2: kubelet {IGNORES} readOnlyPort",
    ),
    (
        f"sed -i 's/^    - kube-scheduler$/&\\n    - --profiling=false/' {MANIFESTS}/kube-scheduler.yaml",
        f"cp-1: kube-scheduler {IGNORES} --profiling=false",
    ),
    (
        "kubectl run second --image=registry.k8s.io/kube-scheduler:v1.37.0 --command -- kube-scheduler "
        "--leader-elect=false --bind-address=127.0.0.1",
        f"second: kube-scheduler {IGNORES} --bind-address",
    ),
    (
        edited("kube-proxy", "s/^    mode: .*/&\\n    conntrack: {min: 9}\\n    portRange: \"\"/")
        + "; kubectl -n kube-system delete pod -l k8s-app=kube-proxy",
        f"kube-proxy {IGNORES} conntrack",
    ),
    (
        edited("coredns", "s/^        loop$/&\\n        rewrite type AAAA A\\n        acl/;"
               " s/max_concurrent 1000/force_tcp/; s/lameduck 5s/lameduck 9s/")
        + "; kubectl -n kube-system rollout restart deployment coredns",
        f"coredns {IGNORES} health lameduck (always 5s), forward force_tcp, rewrite type AAAA A, acl",
    ),
    ("kubectl create deployment cache --image=redis:7 --replicas=3 -- redis-server --maxmemory 1mb",
     f"redis {IGNORES} maxmemory"),
    ("kubectl run cache --image=redis:7 -- --maxmemory 1mb; sleep 9; kubectl exec cache -- redis-cli ping",
     f"redis {IGNORES} maxmemory"),
    (
        "echo KUBELET_EXTRA_ARGS=--rotate-certificates --event-qps 3 > /etc/default/kubelet; systemctl restart kubelet",
        f"cp-1: kubelet {IGNORES} --rotate-certificates, --event-qps",
    ),
    (
        "echo KUBELET_EXTRA_ARGS=--node-ip=10.0.0.99 > /etc/default/kubelet; systemctl restart kubelet",
        'cp-1: kubelet failed: "command failed" err="--node-ip with a value other than 10.0.0.11 is not simulated"',
    ),
    ("kubectl run edge --image=traefik:v3.1 --env=TRAEFIK_API=true -- --ping",
     f"traefik {IGNORES} --ping, TRAEFIK_API"),
    ("kubectl run db --image=postgres:17 --env=POSTGRES_PASSWORD=a -- -c work_mem=1 --port=1",
     f"{IGNORES} -c work_mem"),
])
def test_a_setting_is_named_once(line, notice):
    terminal = person()
    (found,) = notices(terminal, line)
    assert found.endswith(notice)
    assert notices(terminal, "true") == []


def test_an_annotation_is_named_in_the_language_of_the_person_and_not_to_programs():
    terminal = person(language="ko")
    program = TerminalClient(terminal.simulation)
    assert notices(terminal, "minikube addons enable ingress; minikube addons enable metrics-server") == []
    annotations = " ".join(f"--annotation=nginx.ingress.kubernetes.io/{each}=a" for each in ("use-regex", "auth-type"))
    for name in ("web", "admin"):
        assert notices(program, f"kubectl create ingress {name} --rule=/{name}=web:80 {annotations}", 3) == []
        printed = terminal.run("printf unfinished").splitlines()
        assert printed[0] == "unfinished" and printed[1].endswith(f"철자가 틀림): auth-type on Ingress {name}")
    change = """configmap ingress-nginx-controller -p '{"data": {"use-gzip": "true"}}'"""
    assert notices(terminal, f"kubectl -n ingress-nginx patch {change}", 3)[0].endswith(": use-gzip")


def monitoring():
    terminal = person()
    text = (FOLDER / "monitoring.yaml").read_text()
    for begin in range(0, len(text), 4000):
        terminal.run(f"jq -j . >> all.yaml <<'EOF'\n{json.dumps(text[begin : begin + 4000])}\nEOF")
    assert notices(terminal, "kubectl create -f all.yaml") == []
    terminal.run("kubectl config set-context --current --namespace=monitoring")
    return terminal


def address(terminal, name):
    return terminal.run(f"kubectl get service {name} -o jsonpath='{{.spec.clusterIP}}:{{.spec.ports[0].port}}'")


def test_prometheus_and_alertmanager_read_their_files_again_only_when_they_are_told():
    terminal = monitoring()
    prometheus, manager = address(terminal, "prometheus"), address(terminal, "alertmanager")
    change = "s/job_name: kubelet/job_name: nodes\\n        honor_labels: true/; s/alert: NodeDown/alert: Gone/"
    terminal.run(edited("prometheus", change, namespace="monitoring"))
    change = "s/repeat_interval: 4h/repeat_interval: 5h\\n    templates: [a.tmpl]/"
    assert notices(terminal, edited("alertmanager", change, namespace="monitoring"), 100) == []
    jobs = f"curl -s {prometheus}/api/v1/targets | jq -r '.data.activeTargets[].labels.job' | sort -u"
    assert "kubelet" in terminal.run(jobs)
    assert terminal.run(f"curl -s -XPOST {prometheus}/-/reload") == "Lifecycle API is not enabled."
    (found,) = notices(terminal, "kubectl exec deploy/prometheus -- kill -HUP 1", 5)
    assert found.endswith(f"prometheus {IGNORES} honor_labels")
    assert terminal.run(jobs).split() == ["apiserver", "containers", "nodes", "services"]
    assert "Gone" in terminal.run(f"curl -s {prometheus}/api/v1/rules")
    (found,) = notices(terminal, f"curl -s -XPOST {manager}/-/reload", 1)
    assert found.endswith(f"alertmanager {IGNORES} templates")
    terminal.run(edited("alertmanager", "s/receiver: pager/receiver: none/", namespace="monitoring"))
    assert "undefined receiver" in terminal.run(f"sleep 100; curl -s -XPOST {manager}/-/reload", limit_s=120)
    assert "5h" in terminal.run(f"curl -s {manager}/api/v2/status")


def test_every_flag_that_a_program_reads_is_among_the_followed_ones():
    followed = {flag for each in Catalogue().executables.values() for flag in (each.flags or "").split()}
    source = "".join(path.read_text() for path in Path(images.__file__).parent.rglob("*.py"))
    read = set(re.findall(r'(?:flag|_has|number|_pairs|_object_in)\((?:\S*launch, )?"([a-z][\w.-]+)"', source))
    assert len(read) > 50 and read - followed <= {"kubernetes", "reload", "max_fails", "max_concurrent", "ttl"}


def test_the_page_shows_what_a_component_ignores_until_it_starts_without_that():
    terminal, file = WatchedCluster(), "/var/lib/kubelet/config.yaml"
    for change, expected in ((f"echo readOnlyPort: 1 >> {file}", ("readOnlyPort",)), (f"sed -i '$d' {file}", ())):
        terminal.run(f"{change}; systemctl restart kubelet; sleep 1")
        assert {each.id: each.ignored for each in terminal.records("component")}["cp-1/kubelet"] == expected
