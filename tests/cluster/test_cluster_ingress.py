"""Which backend an ingress controller chooses, and the controller in a cluster."""

from typing import Any

import kube
import pytest
import yaml
from cluster_lab import ClusterLab, deployment
from network_lab import run_tool

from orrery.client.events import Reconciled
from orrery.cluster import default_config
from orrery.cluster.config import control_plane_hosts, worker_hosts
from orrery.images.addons import documents
from orrery.images.addons.ingress.routing import build_routes
from orrery.kernel import TraceEvent
from orrery.machinery.objects import dig, name_of
from orrery.machinery.resources import EVENTS, INGRESSES, JOBS, PODS, SECRETS, VALIDATINGWEBHOOKCONFIGURATIONS, by_kind
from orrery.machinery.wire import StatusError


def ingress(name: str, *rules: tuple[str, str, str], **spec: Any) -> dict[str, Any]:
    """Each rule: host, path (with = in front: exact), Service."""
    found = []
    for host, path, service in rules:
        backend = {"service": {"name": service, "port": {"number": 80}}}
        kind = "Exact" if path.startswith("=") else "Prefix"
        http = {"paths": [{"path": path.lstrip("="), "pathType": kind, "backend": backend}]}
        found.append({"http": http, **({"host": host} if host else {})})
    metadata = {"name": name, "namespace": "default", "annotations": spec.pop("annotations", {})}
    return {"metadata": metadata, "spec": {"rules": found, **spec}}


@pytest.mark.parametrize(("host", "path", "service"), [
    ("shop.example.com", "/", "shop"),
    ("shop.example.com", "/cart", "cart"),
    ("shop.example.com", "/cart/1", "cart"),
    ("shop.example.com", "/cartoon", "shop"),
    ("shop.example.com", "/cart/help", "help"),
    ("shop.example.com", "/cart/help/", "cart"),
    ("blog.example.com", "/", "any"),
    ("old.blog.example.com", "/", "rest"),
    ("example.com", "/x", "rest"),
])
def test_the_most_specific_rule_counts(host: str, path: str, service: str) -> None:
    routes = build_routes([ingress(
        "a", ("shop.example.com", "/", "shop"), ("shop.example.com", "/cart", "cart"),
        ("shop.example.com", "=/cart/help", "help"), ("*.example.com", "/", "any"), ("", "/", "rest"),
    )])
    route = routes.find(host, path)
    assert route is not None and route.backend.service == service


def test_each_host_has_the_default_backend_of_its_own_ingress() -> None:
    def fallback(service: str) -> dict[str, Any]:
        return {"service": {"name": service, "port": {"number": 80}}}

    routes = build_routes([
        ingress("a", ("a.example.com", "/api", "api"), defaultBackend=fallback("first")),
        ingress("b", ("*.b.example.com", "/api", "api"), defaultBackend=fallback("second")),
        ingress("c", ("c.example.com", "/api", "api")),
    ])
    found = [routes.default_for(f"{host}.example.com") for host in ("a", "www.b", "c", "other")]
    assert [one and one.service for one in found] == ["first", "second", None, "first"]


def test_a_wildcard_certificate_redirects_its_hosts_to_https() -> None:
    routes = build_routes([ingress("a", ("*.example.com", "/", "web"), tls=[{"hosts": ["*.example.com"]}])])
    assert [routes.redirects(host) for host in ("a.example.com", "a.b.example.com", "")] == [True, False, False]


def test_a_rewritten_path_can_use_parts_of_the_old_one() -> None:
    target = {"nginx.ingress.kubernetes.io/rewrite-target": "/$2"}
    routes = build_routes([ingress("a", ("", "/api(/|$)(.*)", "api"), annotations=target)])
    route = routes.find("x", "/api/users")
    assert route is not None and route.rewritten("/api/users") == "/users" and route.rewritten("/api") == "/"
    assert routes.find("x", "/other") is None


def curl(lab: ClusterLab, *arguments: str, host: str = "") -> tuple[int, str]:
    """Runs curl on a node, or on the client outside the cluster: its exit code and output."""
    client = lab.cluster.client.kernel.hosts[host].processes["kubelet"] if host else lab.cluster.client
    printed, codes = list[str](), list[int]()

    async def work() -> None:
        codes.append(await run_tool(lab.cluster.pods, client, ("curl", "-sS", *arguments), printed.append))

    client.spawn(work(), name="curl")
    lab.until(lambda: bool(codes), step_s=0.1)
    return codes[0], "".join(printed)


def small() -> ClusterLab:
    return ClusterLab(default_config().replace(workers=worker_hosts(2), control_planes=control_plane_hosts(1)))


def apply(lab: ClusterLab, obj: dict[str, Any]) -> None:
    resource = by_kind(obj["apiVersion"], obj["kind"])
    assert resource is not None
    lab.ask(lambda api: api.create(resource, obj))


@pytest.mark.integration
def test_the_controller_forwards_requests_by_host_and_redirects_to_https() -> None:
    lab, seen = small(), list[TraceEvent]()
    lab.cluster.client.kernel.trace.subscribe(seen.append)
    for document in documents("ingress-nginx"):
        apply(lab, document)
    apply(lab, deployment("web", 2, "gcr.io/google-samples/hello-app:1.0"))
    apply(lab, kube.service("web", selector={"app": "web"}, ports=[{"port": 80, "targetPort": 8080}]))
    version = {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress"}
    apply(lab, {**version, **ingress("web", ("web.example", "/", "web"), ("gone.example", "/", "nothing"))})
    apply(lab, {**version, **ingress("tls", ("safe.example", "/", "web"), tls=[{"hosts": ["safe.example"]}])})
    at = "http://worker-1:30080"
    lab.until(lambda: "Hello" in curl(lab, "-H", "Host: web.example", at)[1])
    answers = [curl(lab, "-H", "Host: web.example", at)[1].splitlines()[-1] for _ in range(4)]
    assert len({*answers}) == 2 and answers[:2] == answers[2:], "the Pods take turns"
    code = ("-o", "/dev/null", "-w", "%{http_code}")
    assert curl(lab, *code, at)[1] == "404"
    assert curl(lab, *code, "-H", "Host: gone.example", at)[1] == "503"
    assert "Location: https://safe.example/a" in curl(lab, "-I", "-H", "Host: safe.example", f"{at}/a")[1]
    safe = ("--resolve", "safe.example:30443:10.0.0.21", "https://safe.example:30443")
    assert curl(lab, *safe)[0] == 60 and "Hello" in curl(lab, "-k", *safe)[1]
    assert [(one.key, one.observed) for one in seen if isinstance(one, Reconciled) and one.controller == "ingress"] == [
        ("default/tls", "safe.example/ → web:80"), ("default/web", "web.example/ → web:80, gone.example/ → nothing:80"),
    ]
    assert any(event["reason"] == "Sync" for event in lab.objects(EVENTS, "default"))
    assert not dig(lab.objects(INGRESSES)[0], "status", "loadBalancer", "ingress"), "its Service has no address"
    (pod,) = lab.objects(PODS, "ingress-nginx")
    page = curl(lab, f"http://{pod['status']['podIP']}:10254/metrics", host="worker-1")[1].splitlines()
    (failed,) = [line for line in page if line.startswith("nginx_ingress_controller_requests{") and '"503"' in line]
    assert failed.endswith('host="gone.example",ingress="web",method="GET",namespace="default",path="/",'
                           'service="nothing",status="503"} 1')
    for name, external in (("near", "web.default.svc.cluster.local"), ("site", "example.com"), ("lost", "no.invalid")):
        apply(lab, kube.thing("Service", name, spec={"type": "ExternalName", "externalName": external}))
        apply(lab, {**version, **ingress(name, (f"{name}.example", "/", name))})
    lab.until(lambda: "Hello" in curl(lab, "-H", "Host: near.example", at)[1])
    lab.until(lambda: "<h1>http://example.com" in curl(lab, "-H", "Host: site.example", at)[1])
    assert curl(lab, *code, "-H", "Host: lost.example", at)[1] == "503"
    for name, number in (("unlisted", 8000), ("target", 8080)):
        one = ingress(name, (f"{name}.example", "/", "web"))
        one["spec"]["rules"][0]["http"]["paths"][0]["backend"]["service"]["port"] = {"number": number}
        apply(lab, {**version, **one})
    lab.until(lambda: "Hello" in curl(lab, "-H", "Host: target.example", at)[1])
    assert curl(lab, *code, "-H", "Host: unlisted.example", at)[1] == "503"


ADMISSION = """
apiVersion: v1
kind: ServiceAccount
metadata: {name: admission, namespace: ingress-nginx}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: admission}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: admission, namespace: ingress-nginx}]
---
apiVersion: v1
kind: Service
metadata: {name: admission, namespace: ingress-nginx}
spec: {selector: {app: ingress-nginx}, ports: [{port: 443, targetPort: 8443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: admission}
webhooks:
  - name: validate.nginx.ingress.kubernetes.io
    clientConfig: {service: {name: admission, namespace: ingress-nginx, path: /networking/v1/ingresses}}
    rules: [{apiGroups: [networking.k8s.io], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [ingresses]}]
    admissionReviewVersions: [v1]
    sideEffects: None
"""


def job(command: str, *arguments: str) -> dict[str, Any]:
    """A Job of the published manifest."""
    image = "registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.5"
    container = kube.container(image=image, args=[command, "--secret-name=admission", *arguments])
    pod = {"serviceAccountName": "admission", "restartPolicy": "OnFailure", "containers": [container]}
    metadata = {"name": f"admission-{command}", "namespace": "ingress-nginx"}
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": {"template": {"spec": pod}}}


@pytest.mark.integration
def test_the_controllers_webhook_refuses_a_path_that_is_taken() -> None:
    lab = small()
    for document in [*documents("ingress-nginx"), *yaml.safe_load_all(ADMISSION)]:
        if document["kind"] == "Deployment":
            pod = document["spec"]["template"]["spec"]
            pod["volumes"] = [{"name": "certificate", "secret": {"secretName": "admission"}}]
            pod["containers"][0]["volumeMounts"] = [{"name": "certificate", "mountPath": "/usr/local/certificates/"}]
        apply(lab, document)
    apply(lab, job("create", "--host=admission,admission.ingress-nginx.svc"))
    lab.until(lambda: any(name_of(secret) == "admission" for secret in lab.objects(SECRETS, "ingress-nginx")))
    apply(lab, job("patch", "--webhook-name=admission", "--patch-mutating=false"))
    lab.until(lambda: all(dig(each, "status", "succeeded") == 1 for each in lab.objects(JOBS, "ingress-nginx")))
    hooks = lab.objects(VALIDATINGWEBHOOKCONFIGURATIONS)[0]["webhooks"]
    assert hooks[0]["clientConfig"]["caBundle"]
    version = {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress"}
    lab.until(lambda: any(dig(pod, "status", "phase") == "Running" for pod in lab.objects(PODS, "ingress-nginx")))
    lab.run(5)
    apply(lab, {**version, **ingress("one", ("web.example", "/", "web"))})
    lab.run(3)
    with pytest.raises(StatusError, match='host "web.example" and path "/" is already defined in ingress default/one'):
        apply(lab, {**version, **ingress("two", ("web.example", "/", "web"))})
