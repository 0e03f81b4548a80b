"""`orrery explain` refuses the Pods that the simulated API server refuses, with the same message."""

from __future__ import annotations

from typing import Any

from apiserver_lab import Lab

from orrery.scheduler import explain

HARD = {"requests.cpu": "2", "pods": "5"}
BOUNDS = {"type": "Container", "max": {"cpu": "4"}, "default": {"cpu": "3"}, "min": {"cpu": "100m"}}
PODS: list[tuple[str, dict[str, Any]]] = [
    ("limited", {}),
    ("limited", {"resources": {"requests": {"cpu": "2500m"}}}),
    ("limited", {"resources": {"requests": {"cpu": "1"}}, "securityContext": {"privileged": True}}),
    ("bounded", {"resources": {"requests": {"cpu": "3500m"}}}),
    ("bounded", {"resources": {"limits": {"cpu": "5"}}}),
    ("bounded", {"resources": {"requests": {"cpu": "10m"}}}),
]


def test_refusals_have_the_messages_of_the_api_server() -> None:
    lab, base = Lab(), "/api/v1/namespaces"
    level = {"pod-security.kubernetes.io/enforce": "baseline"}
    objects = [lab.ok("POST", base, {"metadata": {"name": name, "labels": level}}) for name in ("limited", "bounded")]
    for name in ("limited", "bounded"):
        lab.ok("POST", f"{base}/{name}/serviceaccounts", {"metadata": {"name": "default"}})
    quota = lab.ok("POST", f"{base}/limited/resourcequotas", {"metadata": {"name": "q"}, "spec": {"hard": HARD}})
    status = {"hard": HARD, "used": dict.fromkeys(HARD, "0")}
    objects += [
        lab.ok("PUT", f"{base}/limited/resourcequotas/q/status", {**quota, "status": status}),
        lab.ok("POST", f"{base}/bounded/limitranges", {"metadata": {"name": "r"}, "spec": {"limits": [BOUNDS]}}),
    ]
    lab.settle()
    for namespace, container in PODS:
        pod = {
            "apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p", "namespace": namespace},
            "spec": {"containers": [{"name": "c", "image": "i", **container}]},
        }
        _, _, message = lab.fails("POST", f"{base}/{namespace}/pods", pod)
        assert explain(objects, pod).message == f"the API server refuses the Pod: {message}"
