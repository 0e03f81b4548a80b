"""Probes and hooks get the answers that any other client gets."""

from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab

from orrery.machinery.resources import CONFIGMAPS
from orrery.node.kubelet.containers.probe_checks import _redirected

SITE = """server {
  listen 80;
  location /down { return 503; }
  location /moved { return 302 /down; }
  location /near/ { return 302 ../down; }
  location /cached { return 304 /down; }
  location /loop { return 302 /loop; }
  location /away { return 302 https://example.com/; }
}"""
FAILED = "Unhealthy: Readiness probe failed: "
ERRORED = "Unhealthy: Readiness probe errored and resulted in unknown state"
SLEEPS = {"image": "busybox", "command": ["sleep", "inf"]}
SITE_MOUNT = {"volumeMounts": [{"name": "site", "mountPath": "/etc/nginx/conf.d"}]}


def get(path: str, **more: Any) -> dict[str, Any]:
    return {"httpGet": {"port": 80, "path": path, **more}}


def runs(*command: str) -> dict[str, Any]:
    return {"exec": {"command": [*command]}}


# By Pod: its container, its readiness probe, whether it gets ready, and a part of its last event.
PROBES: dict[str, tuple[dict[str, Any], dict[str, Any], bool, str]] = {
    "plain": ({}, get("index.html"), True, ""),
    "agent": ({}, get("/", httpHeaders=[{"name": "User-Agent", "value": "mine"}]), True, ""),
    "down": (SITE_MOUNT, get("/down"), False, f"{FAILED}HTTP probe failed with statuscode: 503"),
    "moved": (SITE_MOUNT, get("/moved"), False, "statuscode: 503"),
    "loop": (SITE_MOUNT, get("/loop"), False, "stopped after 10 redirects"),
    "away": (SITE_MOUNT, get("/away"), True, "ProbeWarning: Readiness probe warning: Probe terminated redirects"),
    "status": ({"image": "kennethreitz/httpbin"}, get("/status/500"), False, "statuscode: 500"),
    "slow": ({"image": "kennethreitz/httpbin"}, get("/delay/3"), False, "Client.Timeout exceeded"),
    "patient": ({"image": "kennethreitz/httpbin"}, {**get("/delay/3"), "timeoutSeconds": 4}, True, ""),
    "database": ({"image": "redis"}, get("/", port=6379), False, ":6379/\": EOF"),
    "unnamed": ({}, get("/", port="web"), False, f'{ERRORED}: port "web" not found'),
    "relative": (SITE_MOUNT, get("/near/by"), False, "statuscode: 503"),
    "cached": (SITE_MOUNT, get("/cached"), True, "Probe terminated redirects"),
    "fragment": ({}, get("/index.html#top"), True, ""),
    "streams": (SLEEPS, runs("sh", "-c", "echo bad >&2; echo out; false"), False, f"{FAILED}out\nbad\n"),
    "no-grpc": ({}, {"grpc": {"port": 80}}, False, ':80" within 1s: context deadline exceeded'),
    "variable": ({**SLEEPS, "env": [{"name": "F", "value": "/etc/hosts"}]}, runs("cat", "$(F)"), True, ""),
    "missing": (SLEEPS, runs("nosuch"), False, f"{ERRORED}: rpc error: code = Unknown"),
}


@pytest.fixture(scope="module")
def lab() -> KubeletLab:
    lab = KubeletLab()
    lab.do(lab.api.create(CONFIGMAPS, kube.thing("ConfigMap", "site", data={"default.conf": SITE})))
    for name, (container, probe, _, _) in PROBES.items():
        lab.pod(name, kube.container("main", **container, readinessProbe=probe),
                volumes=[{"name": "site", "configMap": {"name": "site"}}])
    lab.run(40)
    return lab


@pytest.mark.parametrize("name", PROBES)
def test_a_probe_has_the_real_result(lab: KubeletLab, name: str) -> None:
    _, _, is_ready, text = PROBES[name]
    assert lab.container(name)["ready"] == is_ready, lab.events(name)
    assert any(text in line for line in lab.events(name)), lab.events(name)


def test_a_web_server_logs_probes(lab: KubeletLab) -> None:
    assert '"GET /index.html HTTP/1.1" 200' in lab.lines("plain")[-1] and '"kube-probe/1.37"' in lab.lines("plain")[-1]
    assert '"mine"' in lab.lines("agent")[-1]


@pytest.mark.parametrize("hook", [{"httpGet": {"port": 80}}, {"tcpSocket": {"port": 80}}])
def test_after_a_failed_start_hook_the_container_is_stopped_as_usual(lab: KubeletLab, hook: dict[str, Any]) -> None:
    name = next(iter(hook)).lower()
    lifecycle = {"postStart": hook, "preStop": runs("sh", "-c", "echo stopped > /dev/termination-log")}
    lab.pod(name, kube.container("main", **SLEEPS, lifecycle=lifecycle), restartPolicy="Never",
            terminationGracePeriodSeconds=2)
    lab.until(name, "Error")
    ended = lab.container(name)["state"]["terminated"]
    assert (ended["exitCode"], ended["message"]) == (137, "stopped\n")
    assert "FailedPostStartHook" in lab.reasons(name)


def test_probes_that_cannot_be_made_while_the_runtime_is_down_do_not_count() -> None:
    lab = KubeletLab()
    lab.pod("alive", kube.container("main", **SLEEPS, livenessProbe={**runs("true"), "periodSeconds": 1}))
    lab.until("alive", "Running")
    lab.fault("crash-process", component="worker-1/containerd")
    lab.run(4.5)
    lab.fault("restart-process", component="worker-1/containerd")
    lab.run(15)
    assert "Unhealthy" in lab.reasons("alive") and "Killing" not in lab.reasons("alive")


@pytest.mark.parametrize(("location", "expected"), [
    ("https://10.0.0.5/in?a=b", ("HTTPS", 443, "/in?a=b", [])), ("//10.0.0.5:81/", ("HTTP", 81, "/", ["Host"])),
    ("http://shop/", None), ("//shop/", None), ("http://10.0.0.5:x/", None), ("", None),
])
def test_a_redirect_is_followed_to_any_port_of_the_same_address(location: str, expected: Any) -> None:
    found = _redirected({"path": "/", "httpHeaders": [{"name": "Host", "value": "shop"}]}, "10.0.0.5", 80, location)
    names = [each["name"] for each in found["httpHeaders"]] if found else []
    assert (found and (found["scheme"], found["port"], found["path"], names)) == expected


def test_a_deleted_pod_counts_as_started_but_not_as_ready(lab: KubeletLab) -> None:
    lab.pod("late", kube.container("main", **SLEEPS, startupProbe={**runs("false"), "failureThreshold": 99}))
    lab.until("late", "Running")
    assert not lab.container("late")["started"]
    lab.delete("late")
    lab.run(1)
    assert (lab.container("late")["started"], lab.container("late")["ready"]) == (True, False)
