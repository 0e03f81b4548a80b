"""What is wrong before any failure: an error if the manifests prove it, and otherwise not checked."""

import base64
import random

import pytest
from own_applications import (
    calls,
    checked,
    effects_of,
    ingress,
    other,
    prepared,
    service,
    settings,
    sound,
    text_of,
    workload,
)

from orrery.check.defects.rejections import repeated_keys
from orrery.check.defects.rules import defects_in
from orrery.check.input.documents import SourceText
from orrery.check.input.loader import prepare
from orrery.check.report import CheckFinding
from orrery.check.settled_cluster import settle_first_placement
from orrery.run.facts.traffic.named_services import MOST_TEXT, expanded_settings

LIVENESS = {"livenessProbe": {"tcpSocket": {"port": 8080}, "initialDelaySeconds": 20}}
KEY = {"env": [{"name": "A", "valueFrom": {"configMapKeyRef": {"name": "options", "key": "colour"}}}]}
SLOW = settings(startup={"web": "90s"})
WEB = workload("web"), service("web")
CLIENT = workload("front", container=calls("web")), service("front")
FROM_FRONT = {"from": [{"podSelector": {"matchLabels": {"app": "front"}}}]}
TO_WEB = {"to": [{"podSelector": {"matchLabels": {"app": "web"}}}]}
TO_PORT_80 = {"backendRefs": [{"name": "web", "port": 80}]}
HEADLESS = workload("web", 2, kind="StatefulSet", serviceName="web"), service("web", clusterIP="None")
SHARED = {"envFrom": [{"configMapRef": {"name": "urls"}}]}


def policy(name, direction, *rules):
    spec = {"podSelector": {"matchLabels": {"app": name}}, "policyTypes": [direction], direction.lower(): [*rules]}
    return other("networking.k8s.io/v1", "NetworkPolicy", name, spec=spec)


def from_pods(*names):
    return {"from": [{"podSelector": {"matchExpressions": [{"key": "app", "operator": "In", "values": [*names]}]}}]}


def to_dns(**labels):
    return {"to": [{"namespaceSelector": {"matchLabels": labels}}], "ports": [{"port": 53, "protocol": "UDP"}]}


def with_volume(mounts, **source):
    return workload("web", container={"volumeMounts": mounts}, pod={"volumes": [{"name": "c", "configMap": source}]})


def granted_to(namespace):
    rules = [{"backendRefs": [{"name": "web", "namespace": "default", "port": 80}]}]
    route = other("gateway.networking.k8s.io/v1", "HTTPRoute", "", spec={"rules": rules, "parentRefs": [{}]})
    grant = {"from": [{"kind": "HTTPRoute", "namespace": namespace}], "to": [{"kind": "Service"}]}
    return [
        *WEB, route | {"metadata": {"name": "a", "namespace": "edge"}},
        other("gateway.networking.k8s.io/v1beta1", "ReferenceGrant", "a", spec=grant),
    ]


def http_route(rule, host="shop.example.com", **parent):
    route = other("gateway.networking.k8s.io/v1", "HTTPRoute", "a", spec={
        "rules": [rule], "parentRefs": [{"name": "edge", **parent}], "hostnames": [host],
    })
    listener = {"name": "http", "port": 80, "hostname": "*.example.com"}
    return [*WEB, route, other(route["apiVersion"], "Gateway", "edge", spec={"listeners": [listener]})]


def cron_job(container=None, **spec):
    pod = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "example.com/a", **(container or {})}]}
    spec = {"schedule": "@daily", "jobTemplate": {"spec": {"template": {"spec": pod}}}, **spec}
    return [WEB[0], other("batch/v1", "CronJob", "nightly", spec=spec)]


def client_of(address):
    return workload("front", container={"env": [
        {"name": "NS", "valueFrom": {"fieldRef": {"fieldPath": "metadata.namespace"}}},
        {"name": "TARGET", "value": "web"}, {"name": "URL", "value": address},
    ]})


def waiting_script(script):
    return awaiting(["sh", "-c", script], ttlSecondsAfterFinished=60)


def awaiting(command, **job):
    pod = {"restartPolicy": "Never", "containers": [{"name": "a", "image": "example.com/migrate"}]}
    init = {"name": "wait", "image": "example.com/tools", "command": command}
    return workload("web", pod={"initContainers": [init]}), other(
        "batch/v1", "Job", "migrate", spec={"template": {"spec": pod}, **job}
    )


def with_sidecar(**sidecar):
    web = workload("web")
    web["spec"]["template"]["spec"]["containers"].append({"name": "side", "image": "example.com/side", **sidecar})
    return web


def started_with(*command):
    return workload("front", container={"command": [*command], "env": [{"name": "TO", "value": "web"}]})


def electing(resource="leases", flag="--leader-elect", role="lead", **subject):
    version, rule = "rbac.authorization.k8s.io/v1", {"apiGroups": ["*"], "resources": [resource], "verbs": ["*"]}
    return [
        workload("web", container={"args": [flag]}, pod={"serviceAccountName": "web"}),
        other("v1", "ServiceAccount", "web"), other(version, "ClusterRole", "lead", rules=[rule]),
        other(version, "RoleBinding", "a", roleRef={"kind": "ClusterRole", "name": role}, subjects=[
            {"kind": "ServiceAccount", "name": "web", **subject}
        ]),
    ]


def openshift_route(port):
    spec = {"to": {"name": "web"}, "port": {"targetPort": port}}
    return *WEB, other("route.openshift.io/v1", "Route", "a", spec=spec)


def proxy_with(text):
    mounts, volumes = [{"name": "c", "mountPath": "/etc/c"}], [{"name": "c", "configMap": {"name": "c"}}]
    proxy = workload("proxy", container={"volumeMounts": mounts}, pod={"volumes": volumes})
    return *WEB, proxy, other("v1", "ConfigMap", "c", data={"site.conf": text})


def listening(**listener):
    *others, gateway = http_route(TO_PORT_80)
    return *others, gateway | {"spec": {"listeners": [listener]}}


NIGHTLY = *cron_job(calls("web")), WEB[1]
FROM_JOBS = {"from": [{"podSelector": {"matchExpressions": [{"key": "job-name", "operator": "Exists"}]}}]}
# Each case has its objects, the verdict ("" for none), and a part of its text.
CASES = {
    "targetPort name": ([WEB[0], service("web", ports=[{"port": 80, "targetPort": "http"}])], "error", "named http"),
    "unused port name": ([WEB[0], service("web", ports=[
        {"name": "a", "port": 8080}, {"name": "metrics", "port": 9, "targetPort": "stats"},
    ])], "warning", "named stats"),
    "probe port": ([workload("web", container={"readinessProbe": {"httpGet": {"port": "h"}}})], "error", "named h"),
    "and with a start-up time": (
        [workload("web", container={"readinessProbe": {"httpGet": {"port": "h"}}}), SLOW], "error", "named h"
    ),
    "liveness port name": ([workload("web", container={"livenessProbe": {"httpGet": {"port": "h"}}}), SLOW], "", ""),
    "selector": ([WEB[0], service("web", selector={"app": "wbe"})], "error", "app=wbe"),
    "label set at run time": ([WEB[0], service("web", selector={"app": "web", "role": "primary"})], "", ""),
    "killed without a readiness probe": (
        [workload("web", container={**LIVENESS, "readinessProbe": None}), SLOW], "error", "livenessProbe"
    ),
    "killed by the startup probe": (
        [workload("web", container={"startupProbe": {"exec": {"command": ["curl"]}}}), SLOW], "error", "startupProbe"
    ),
    "a command that may pass early": (
        [workload("web", container={"livenessProbe": {"exec": {"command": ["pgrep", "java"]}}}), SLOW], "", ""
    ),
    "port of an injected sidecar": ([
        WEB[0], service("web", ports=[{"port": 80, "targetPort": "envoy"}]),
        other("v1", "Namespace", "") | {"metadata": {"name": "default", "labels": {"istio-injection": "enabled"}}},
    ], "doubt", "injected"),
    "blocked peers": ([
        workload("web", 2, container=calls("web-1.web:2380")), service("web", clusterIP="None"),
        policy("web", "Ingress", {"ports": [{"port": 8080}]}),
    ], "error", "2380"),
    "fast enough": ([workload("web", container=LIVENESS), settings(startup={"web": "30s"})], "", ""),
    "a sidecar's start-up is not declared": ([with_sidecar(**LIVENESS), SLOW], "", ""),
    "key": (
        [workload("web", container=KEY), other("v1", "ConfigMap", "options", data={"color": "a"})], "error", "colour"
    ),
    "key of an empty ConfigMap": ([workload("web", container=KEY), other("v1", "ConfigMap", "options")], "", ""),
    "no ConfigMap": ([workload("web", container=KEY), other("v1", "ConfigMap", "option")], "doubt", "found: option"),
    "one quota for two": (
        [workload("a", 3), workload("b", 3), other("v1", "ResourceQuota", "team", spec={"hard": {"pods": "2"}})],
        "error", "team",
    ),
    "empty tag": ([workload("web", container={"image": "example.com/web:"})], "error", "image name"),
    "headless": ([WEB[0], service("web", clusterIP="None", ports=[{"port": 80, "targetPort": "a"}])], "doubt", "since"),
    "account of a hook": ([workload("web", pod={"serviceAccountName": "a"}), other("v1", "ServiceAccount", "") | {
        "metadata": {"name": "a", "annotations": {"helm.sh/hook": "pre-install,pre-upgrade"}},
    }], "doubt", "hook"),
    "the rest of a release": ([
        *(each | {"metadata": {"name": "web", "namespace": "shop", "labels": {"release": "a"}}} for each in WEB),
        CLIENT[0] | {"metadata": {"name": "front", "labels": {"release": "a"}}},
    ], "", ""),
    "a full name": ([*WEB, workload("front", container=calls("web.shop.svc"))], "", ""),
    "a late hook": ([awaiting(["wait", "job", "migrate"])[0], awaiting([])[1] | {
        "metadata": {"name": "migrate", "annotations": {"helm.sh/hook": "post-install"}},
    }], "doubt", "--wait"),
    "root": ([workload("web", pod={"securityContext": {"runAsNonRoot": True, "runAsUser": 0}})], "error", "user 0"),
    "exclusive claim": ([
        workload("web", 2, pod={"volumes": [{"name": "d", "persistentVolumeClaim": {"claimName": "d"}}]}),
        other("v1", "PersistentVolumeClaim", "d", spec={
            "accessModes": ["ReadWriteOncePod"], "resources": {"requests": {"storage": "1Gi"}},
        }),
    ], "error", "ReadWriteOncePod"),
    "a simulated program fails": ([workload("web", container={"image": "busybox", "command": ["false"]})], "", ""),
    "host port": ([
        workload(name, kind="DaemonSet", container={"ports": [{"containerPort": 8080, "hostPort": 80}]})
        for name in "ab"
    ], "error", "a, b"),
    "a route without a namespace": (
        [*(each | {"metadata": {"name": "web", "namespace": "shop"}} for each in WEB), ingress("web")], "", ""
    ),
    "a password that is part of a name": ([
        workload("shop-api"), service("shop-api"), workload("web", container=calls("shop-api")),
        other("v1", "Secret", "keys", stringData={"password": "shop"}),
    ], "", ""),
    "SRV name": ([workload("a", container={"args": ["dnssrv+_grpc._tcp.db.data.svc"]})], "doubt", "data/db"),
    "deleted Job": (awaiting(["k", "wait", "job/migrate"], ttlSecondsAfterFinished=60), "error", "ttlSeconds"),
    "kept Job": (awaiting(["k", "wait", "job/migrate"]), "", ""),
    "optional Job": (awaiting(["sh", "-c", "k wait job/migrate || true"], ttlSecondsAfterFinished=0), "doubt", "Job"),
    "mounted volume": ([with_volume([{"name": "c", "mountPath": "/c"}], name="a")], "doubt", "ConfigMap a"),
    "unused volume": ([with_volume([], name="a")], "", ""),
    "key of an unused volume": ([
        with_volume([], name="a", items=[{"key": "x", "path": "x"}]), other("v1", "ConfigMap", "a", data={"y": "1"}),
    ], "", ""),
    "retried wait": (waiting_script("until k wait job/migrate; do sleep 2; done"), "error", "ttlSeconds"),
    "failing wait": (waiting_script("k wait job/migrate || exit 1"), "error", "ttlSeconds"),
    "recreated Job": (waiting_script("k apply -f a && k wait job/migrate"), "doubt", "Job"),
    "Job elsewhere": (waiting_script("k wait -n other job/migrate"), "", ""),
    "sound CronJob": (cron_job(timeZone="America/Argentina/Ushuaia"), "", ""),
    "wrong schedule": (cron_job(schedule="0 25 * *"), "error", "spec.schedule"),
    "CronJob without its ConfigMap": (cron_job(KEY), "doubt", "ConfigMap options"),
    "variables": ([*WEB, client_of("http://$(TARGET).$(NS).svc"), policy("web", "Ingress")], "error", "lets front"),
    "wrong namespace": ([*WEB, client_of("http://web.staging")], "doubt", "staging/web"),
    "public domain": ([*WEB, client_of("http://web.com")], "", ""),
    "untranslated port": ([*HEADLESS, client_of("web:80")], "doubt", "8080"),
    "existing members": ([*HEADLESS, client_of("web-0.web:8080,web-1.web:8080")], "", ""),
    "missing member": ([*HEADLESS, client_of("web-1.web:8080,web-2.web:8080")], "doubt", "have: web-2"),
    "sound route": (http_route(TO_PORT_80, sectionName="http"), "", ""),
    "redirect": (http_route({"filters": [{"type": "RequestRedirect"}]}), "", ""),
    "misspelt backends": (http_route({"backendRef": TO_PORT_80["backendRefs"]}), "doubt", "no Service"),
    "backend without a port": (http_route({"backendRefs": [{"name": "web"}]}), "doubt", "port number"),
    "wrong listener": (http_route(TO_PORT_80, sectionName="https"), "doubt", "no listener"),
    "wrong host": (http_route(TO_PORT_80, "shop.example.org"), "doubt", "no listener"),
    "wrong listener port": (http_route(TO_PORT_80, port=81), "doubt", "no listener"),
    "Gateway for its own namespace": ([
        each | {"metadata": {"name": "edge", "namespace": "infra"}} if each["kind"] == "Gateway" else each
        for each in http_route(TO_PORT_80, namespace="infra")
    ], "doubt", "no listener"),
    "invalid autoscaler": ([WEB[0], other("autoscaling/v2", "HorizontalPodAutoscaler", "web", spec={
        "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
        "minReplicas": 2, "maxReplicas": 1,
    })], "error", "spec.maxReplicas"),
    "wrong Gateway": (http_route(TO_PORT_80, name="egde"), "doubt", "egde"),
    "Traefik's own page": ([*WEB, other("traefik.io/v1alpha1", "IngressRoute", "a", spec={
        "routes": [{"services": [{"name": "api@internal", "kind": "TraefikService"}]}],
    })], "", ""),
    "wrong protocol": ([*WEB, other("traefik.io/v1alpha1", "IngressRouteUDP", "a", spec={
        "routes": [{"services": TO_PORT_80["backendRefs"]}],
    })], "doubt", "UDP"),
    "granted route": (granted_to("edge"), "", ""),
    "grant for another namespace": (granted_to("shop"), "doubt", "ReferenceGrant"),
    "route to a wrong port": ([*WEB, ingress("web", 81)], "error", "port 81"),
    "route to a missing Service": ([*WEB, ingress("api")], "doubt", "api"),
    "missing Service": (CLIENT, "doubt", "default/web"),
    "policy allows": ([*WEB, *CLIENT, policy("web", "Ingress", {**FROM_FRONT, "ports": [{"port": 8080}]})], "", ""),
    "policy has the Service's port": (
        [*WEB, *CLIENT, policy("web", "Ingress", {**FROM_FRONT, "ports": [{"port": 80}]})], "error", "port 8080"
    ),
    "blocked but not needed": ([*WEB, *CLIENT, policy("web", "Ingress"), settings(doesNotNeed={"*": ["web"]})], "", ""),
    "blocked and declared": (
        [*WEB, workload("a"), service("a"), policy("web", "Ingress"), settings(needs={"a": ["web"]})], "error", "lets a"
    ),
    "blocked in a shared list": ([
        workload("web", container=SHARED), service("web"), workload("front", container=SHARED),
        other("v1", "ConfigMap", "urls", data={"WEB": "http://web"}), policy("web", "Ingress"),
    ], "doubt", "needed"),
    "address range": (
        [*WEB, *CLIENT, policy("web", "Ingress", {"from": [{"ipBlock": {"cidr": "172.16.0.0/12"}}]})], "doubt", "unless"
    ),
    "no DNS": ([*WEB, *CLIENT, policy("front", "Egress", TO_WEB)], "error", "DNS"),
    "DNS": ([*WEB, *CLIENT, policy("front", "Egress", TO_WEB, to_dns())], "", ""),
    "DNS by an unknown label": ([*WEB, *CLIENT, policy("front", "Egress", TO_WEB, to_dns(a="b"))], "doubt", "DNS"),
    "may lead": (electing(), "", ""),
    "may not lead": (electing("pods"), "doubt", "elects a leader"),
    "need not lead": (electing("pods", "--leader-elect=false"), "", ""),
    "misspelt subject": (electing(name="wbe"), "doubt", "elects a leader"),
    "a Job's empty tag": (cron_job({"image": "example.com/a:"}), "doubt", "empty tag"),
    "a Job's missing key": ([*cron_job(KEY), other("v1", "ConfigMap", "options", data={"a": "b"})], "doubt", "colour"),
    "a Job's -h": ([*cron_job({"args": ["psql", "-h", "web"]}), WEB[1], policy("web", "Ingress")], "doubt", "nightly"),
    "comment and unused default": ([*WEB, started_with("sh", "-c", "# web:81\nexec a ${TO:-http://web:82}")], "", ""),
    "Route to the target": (openshift_route(8080), "", ""),
    "Route to an unknown name": (openshift_route("http"), "doubt", "targetPort http"),
    "no token": ([*electing(), electing()[1] | {"automountServiceAccountToken": False}], "doubt", "no token"),
    "no parent": ([*WEB, http_route({})[2] | {"spec": {"rules": [TO_PORT_80]}}], "doubt", "no parentRefs"),
    "a proxy's wrong port": (proxy_with("proxy_pass http://web:8080;"), "doubt", "web:8080"),
    "a proxy's comment": ([*proxy_with("# proxy_pass http://web:80;"), policy("web", "Ingress")], "", ""),
    "bound as a user": (electing(kind="User", name="system:serviceaccount:default:web"), "", ""),
    "quoted #": ([*WEB, started_with("sh", "-c", "exec a 'build #1' http://web:81")], "doubt", "web:81"),
    "printed address": ([*WEB, started_with("sh", "-c", "echo 'up; see http://web:81'; exec a")], "", ""),
    "saved address": ([*WEB, started_with("sh", "-c", "echo 'http://web:81' > /tmp/a; exec a")], "doubt", "web:81"),
    "TCP listener": (listening(protocol="TCP"), "doubt", "no listener"),
    "listener for other kinds": (listening(allowedRoutes={"kinds": [{"kind": "GRPCRoute"}]}), "doubt", "no listener"),
    "misspelt role": (electing(role="laed"), "doubt", "ClusterRole laed"),
    "built-in role": (electing(role="edit"), "", ""),
    "bound where it will be installed": (electing(namespace="system"), "", ""),
    "bound in another namespace": (
        [each | {"metadata": each["metadata"] | {"namespace": "shop"}} for each in electing(namespace="system")],
        "doubt", "web in system",
    ),
    "closed to a Job": ([*NIGHTLY, policy("web", "Ingress", FROM_FRONT)], "doubt", "lets nightly"),
    "open to all Jobs": ([*NIGHTLY, policy("web", "Ingress", {**FROM_JOBS, "ports": [{"port": 8080}]})], "", ""),
    "a Job's nameless variable": (cron_job({"env": [{"value": "a"}]}), "error", "env[0].name"),
    "a Job's wrong port": ([*cron_job(calls("web:81")), WEB[1]], "doubt", "web:81"),
    "partly variable port": ([*WEB, client_of("http://web:81$(REST)")], "", ""),
    "shell variable": ([*WEB, started_with("sh", "-ec", "exec app http://${TO}:81")], "doubt", "web:81"),
    "shell variable without a shell": ([*WEB, started_with("app", "http://${TO}:81")], "", ""),
    "weight as text": (http_route({"backendRefs": [{"name": "web", "port": 80, "weight": "9"}]}), "doubt", "weight"),
    "matches without a dash": (http_route({**TO_PORT_80, "matches": {"method": "GET"}}), "doubt", "matches has"),
    "closed to a route": ([*WEB, ingress("web"), policy("web", "Ingress")], "error", "Ingress to-web"),
    "open only to its own Pods": (
        [*WEB, ingress("web"), policy("web", "Ingress", {"ports": [{"port": 80}]}, from_pods("web"))], "error", "8080"
    ),
    "open to more than its own Pods": (
        [*WEB, ingress("web"), policy("web", "Ingress", from_pods("web", "edge"))], "doubt", "to-web"
    ),
    "perhaps open to a route": ([*WEB, ingress("web"), policy("web", "Ingress", FROM_FRONT)], "doubt", "to-web"),
}


@pytest.mark.integration
@pytest.mark.parametrize("name", CASES)
def test_a_defect_is_an_error_only_if_the_manifests_prove_it(name):
    objects, verdict, said = CASES[name]
    settled = settle_first_placement(prepared(*objects, nodes={"workers": [{"name": "w1"}, {"name": "w2"}]}))
    found = [
        (each.severity, each.sentence) if isinstance(each, CheckFinding) else ("doubt", each.reason)
        for each in defects_in(settled.recipe.application, settled.layout)
    ]
    assert [(kind, said in text) for kind, text in found] == ([(verdict, True)] if verdict else []), found


@pytest.mark.parametrize(("version", "kind", "meant"), [
    ("apps/v1", "deployment", "Deployment"), ("apps/v1", "Deploymnet", "Deployment"), ("v1", "Services", "Service"),
    ("v1", "Deployment", "apps/v1 Deployment"), ("app/v1", "StatefulSet", "apps/v1 StatefulSet"),
    ("serving.knative.dev/v1", "Service", None), ("v1", "Template", None), ("v1", "Route", None),
    ("resource.k8s.io/v1beta2", "ResourceClaim", None),
])
def test_a_misspelt_built_in_kind_is_invalid_but_other_kinds_are_not(version, kind, meant):
    invalid = prepared(WEB[0], other(version, kind, "a")).invalid
    assert [text.partition("did you mean ")[2] for text in invalid.values()] == ([f"{meant}?"] if meant else [])


@pytest.mark.integration
def test_a_workload_that_never_starts_has_one_finding_a_tested_fix_and_takes_down_its_clients():
    report = checked(*sound("web", **LIVENESS), *sound("front", **calls("web")), SLOW, quick=True, fixes=1)
    (finding,) = report.findings
    assert finding.cause == "never-works" and "startupProbe" in "".join(finding.fix.fix.diff)
    assert report.exit_code(["error"]) == 1 and finding.dependents == ("default/front",)
    assert {each.state for each in effects_of(report, "web").values()} == {"down"}
    assert {each.state for each in effects_of(report, "front").values()} == {"needs"}


@pytest.mark.integration
def test_the_grid_does_not_call_a_workload_fine_whose_replacement_pods_never_start():
    waiting, job = awaiting(["k", "wait", "job/migrate"], ttlSecondsAfterFinished=60)
    web, *others = sound("web")
    web["spec"]["template"]["spec"]["initContainers"] = waiting["spec"]["template"]["spec"]["initContainers"]
    report = checked(web, *others, job, *sound("front", **calls("web")), quick=True)
    assert {each.state for each in effects_of(report, "web").values()} == {"stuck"}
    assert effects_of(report, "front")["rollout"].state == "ok"


@pytest.mark.integration
def test_a_probe_that_only_a_stand_in_would_fail_does_not_hide_other_findings():
    web = with_sidecar(**LIVENESS)
    web["spec"]["template"]["spec"]["containers"][0]["livenessProbe"] = {"exec": {"command": ["true"]}}
    web["spec"]["template"]["spec"]["containers"].reverse()
    report = checked(web, service("web"), SLOW, quick=True)
    assert report.findings[0].cause == "one-replica"
    assert [each.aspect for each in report.unchecked] == ["spec.template.spec.containers[1].livenessProbe"]


def test_variables_that_refer_to_each_other_cannot_grow_without_limit():
    values = {"V0": "x"} | {f"V{number + 1}": f"$(V{number})" * 2 for number in range(22)} | {"LAST": "$(EMPTY)"}
    container = {"env": [{"name": name, "value": value} for name, value in values.items()]}
    _, variables = expanded_settings(container, "default", values | {"EMPTY": ""})
    assert variables["V2"] == "xxxx" and sum(map(len, variables.values())) < 2 * MOST_TEXT


@pytest.mark.integration
@pytest.mark.parametrize(("folder", "works"), [("/tmp", True), ("/etc", False)])
def test_nginx_may_move_its_files_and_says_why_it_cannot_start(folder, works):
    kinds = "client_body", "proxy", "fastcgi", "uwsgi", "scgi"
    paths = "".join(f"{each}_temp_path {folder}/{each};" for each in kinds)
    config = {"nginx.conf": f"pid /tmp/pid; events {{}} http {{ {paths} server {{ listen 8080; return 200; }} }}"}
    web = workload("web", container={
        "image": "nginx:1.27", "securityContext": {"runAsUser": 101, "readOnlyRootFilesystem": True},
        "volumeMounts": [{"name": "tmp", "mountPath": "/tmp"}, {"name": "config", "mountPath": "/etc/nginx"}],
    }, pod={"volumes": [{"name": "tmp", "emptyDir": {}}, {"name": "config", "configMap": {"name": "web"}}]})
    settled = settle_first_placement(prepared(web, other("v1", "ConfigMap", "web", data=config)))
    failed = settled.recipe.application.failed_starts.values()
    assert settled.layout.workloads["default/Deployment/web"].ready == 1
    assert ["Read-only file system" in each.problem for each in failed] == [True] * (not works)


def test_a_template_of_the_wrong_type_is_invalid():
    assert [*prepared(workload("web", template=1)).invalid] == ["default/Deployment/web"]


@pytest.mark.parametrize(("first", "listed"), [(3, ["repeated replicas"]), (1, [])])
def test_a_value_that_a_repeated_key_replaces_is_listed(first, listed):
    text = text_of(*WEB).replace("  replicas: 1", f"  replicas: {first}\n  replicas: 1")
    assert [each.aspect for each in repeated_keys(prepare("app", [SourceText("a.yaml", text)]), None)] == listed


def test_redacting_a_certificate_does_not_make_its_webhook_invalid():
    bundle = base64.b64encode(random.Random(1).randbytes(90)).decode()
    hook = {"name": "a.example.com", "clientConfig": {"caBundle": bundle}}
    configuration = other("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", "a", webhooks=[hook])
    assert prepared(WEB[0], configuration).invalid == {}


@pytest.mark.integration
def test_a_liveness_probe_that_fails_late_in_the_simulation_is_not_blamed_on_a_failure():
    probe = {"exec": {"command": ["sh", "-c", "echo a | grep -q b"]}, "initialDelaySeconds": 60, "periodSeconds": 30}
    report = checked(*sound("web", livenessProbe=probe), *sound("api"), quick=True)
    assert report.findings == () and "liveness" in report.unchecked[0].reason
