"""What kubelets may write: only what belongs to their own Node."""

from __future__ import annotations

import base64
from typing import Any

import pytest
from apiserver_lab import ADMIN, PODS, Lab, pod

from orrery.machinery.objects import put
from orrery.machinery.pki import p256, x509

KUBELET = ("system:node:worker-1", ("system:nodes", "system:authenticated"))
SLICES = "/apis/resource.k8s.io/v1/resourceslices"
REQUESTS = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
TOKEN = "/api/v1/namespaces/default/serviceaccounts/default/token"


@pytest.fixture(scope="module")
def lab() -> Lab:
    lab = Lab()
    for name in ("worker-1", "worker-2"):
        lab.ok("POST", "/api/v1/nodes", {"metadata": {"name": name}})
    return lab


def running(lab: Lab, name: str, node: str) -> dict[str, Any]:
    tokens = [{"serviceAccountToken": {"path": "token", "audience": "vault"}}]
    return lab.ok("POST", PODS, pod(name, spec={
        "nodeName": node, "volumes": [{"name": "v", "projected": {"sources": tokens}}],
    }))


def test_a_kubelet_asks_only_for_the_tokens_of_its_pods(lab: Lab) -> None:
    def asked(of: dict[str, Any], *audiences: str) -> dict[str, Any]:
        bound = {"apiVersion": "v1", "kind": "Pod", "name": of["metadata"]["name"], "uid": of["metadata"]["uid"]}
        return {"spec": {"boundObjectRef": bound, "audiences": list(audiences)}}

    own, other = running(lab, "own", "worker-1"), running(lab, "other", "worker-2")
    assert lab.ok("POST", TOKEN, asked(own, "vault"), who=KUBELET)["status"]["token"]
    for wanted, why in (
        (asked(own, "bank"), 'system:node:worker-1 is not authorized to request tokens for audience "bank"'),
        (asked(own, "vault", "bank"), "node may only request 0 or 1 audiences"),
        (asked(other, "vault"), "node requested token bound to a pod scheduled on a different node"),
        ({"spec": {}}, "node requested token not bound to a pod"),
    ):
        assert lab.fails("POST", TOKEN, wanted, who=KUBELET)[2].endswith(why)


def test_a_kubelet_leaves_the_claims_of_a_pod_alone(lab: Lab) -> None:
    made = running(lab, "claiming", "worker-1")
    claimed = put(made, "status", "resourceClaimStatuses", value=[{"name": "gpu", "resourceClaimName": "a"}])
    refused = lab.fails("PUT", f"{PODS}/claiming/status", claimed, who=KUBELET)
    assert refused[2].endswith('node "worker-1" cannot update resource claim statues')


def test_a_kubelet_creates_only_its_own_resource_slices(lab: Lab) -> None:
    spec = {"driver": "gpu.example.com", "pool": {"name": "p", "resourceSliceCount": 1}, "devices": []}
    slices = [{"metadata": {"name": node}, "spec": {**spec, "nodeName": node}} for node in ("worker-1", "worker-2")]
    lab.ok("POST", SLICES, slices[0], who=KUBELET)
    why = "can only create ResourceSlice with the same NodeName as the requesting node"
    assert lab.fails("POST", SLICES, slices[1], who=KUBELET)[2].endswith(why)


def test_a_kubelet_asks_only_for_its_own_certificate(lab: Lab) -> None:
    key = p256.key_from(1, "test")
    for number, (node, who) in enumerate((("worker-1", KUBELET), ("worker-2", KUBELET), ("worker-2", ADMIN))):
        subject = x509.CertificateSubject(f"system:node:{node}", ("system:nodes",))
        text = base64.b64encode(x509.pem(x509.REQUEST, x509.request(subject, key)).encode()).decode()
        wanted = {"metadata": {"name": f"r-{number}"}, "spec": {
            "request": text, "signerName": "kubernetes.io/kube-apiserver-client-kubelet",
            "usages": ["digital signature", "client auth"],
        }}
        if node == "worker-1" or who is ADMIN:
            lab.ok("POST", REQUESTS, wanted, who=who)
        else:
            why = "can only create a node CSR with CN=system:node:worker-1"
            assert lab.fails("POST", REQUESTS, wanted, who=who)[2].endswith(why)
