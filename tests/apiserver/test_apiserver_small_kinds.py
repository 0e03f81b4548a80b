"""Default classes of Ingresses, runtime classes of Pods, and the state of flow control."""

from __future__ import annotations

import base64
from collections.abc import Iterator
from typing import Any

import pytest
from apiserver_lab import PODS, Lab, pod

from orrery.machinery.pki import p256, x509
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.time import format_time

MERGE = "application/merge-patch+json"
REQUESTS = "/apis/certificates.k8s.io/v1/namespaces/default/podcertificaterequests"
INGRESSES = "/apis/networking.k8s.io/v1/namespaces/default/ingresses"
CLASSES = "/apis/networking.k8s.io/v1/ingressclasses"
FLOW = "/apis/flowcontrol.apiserver.k8s.io/v1"
DEFAULT = {"ingressclass.kubernetes.io/is-default-class": "true"}


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    yield Lab()


def ingress(name: str) -> dict[str, Any]:
    return {"metadata": {"name": name}, "spec": {"defaultBackend": {"service": {"name": "a", "port": {"number": 1}}}}}


def test_an_ingress_gets_the_newest_default_class(lab: Lab) -> None:
    assert "ingressClassName" not in lab.ok("POST", INGRESSES, ingress("early"))["spec"]
    for name, marks in (("old", DEFAULT), ("new", DEFAULT), ("newest", {})):
        body = {"metadata": {"name": name, "annotations": marks}, "spec": {"controller": "example.com/c"}}
        lab.ok("POST", CLASSES, body)
        lab.settle(2)
    assert lab.ok("POST", INGRESSES, ingress("late"))["spec"]["ingressClassName"] == "new"


def test_a_pod_gets_overhead_and_scheduling_of_its_runtime_class(lab: Lab) -> None:
    toleration = {"key": "sandbox", "operator": "Exists"}
    lab.ok("POST", "/apis/node.k8s.io/v1/runtimeclasses", {
        "metadata": {"name": "gvisor"}, "handler": "runsc", "overhead": {"podFixed": {"memory": "120Mi"}},
        "scheduling": {"nodeSelector": {"sandbox": "yes"}, "tolerations": [toleration]},
    })
    wanted = pod("sandboxed")
    wanted["spec"]["runtimeClassName"] = "gvisor"
    spec = lab.ok("POST", PODS, wanted)["spec"]
    assert (spec["overhead"], spec["nodeSelector"]) == ({"memory": "120Mi"}, {"sandbox": "yes"})
    assert toleration in spec["tolerations"]
    wanted["metadata"]["name"] = "other"
    wanted["spec"]["runtimeClassName"] = "kata"
    assert lab.fails("POST", PODS, wanted) == (
        403, "Forbidden", 'pods "other" is forbidden: pod rejected: RuntimeClass "kata" not found'
    )


def test_a_flow_schema_reports_whether_its_priority_level_exists(lab: Lab) -> None:
    def dangling(name: str) -> str:
        lab.settle(1)
        conditions = lab.ok("GET", f"{FLOW}/flowschemas/{name}")["status"]["conditions"]
        return next(str(one["status"]) for one in conditions if one["type"] == "Dangling")

    assert dangling("service-accounts") == "False"
    lab.ok("POST", f"{FLOW}/flowschemas", {
        "metadata": {"name": "mine"}, "spec": {"priorityLevelConfiguration": {"name": "mine"}},
    })
    assert dangling("mine") == "True"
    limited = {"limitResponse": {"type": "Reject"}}
    body = {"metadata": {"name": "mine"}, "spec": {"type": "Limited", "limited": limited}}
    lab.ok("POST", f"{FLOW}/prioritylevelconfigurations", body)
    assert dangling("mine") == "False"


def test_component_statuses_tell_which_programs_run_beside_the_server() -> None:
    lab = Lab()
    answer = lab.call("GET", "/api/v1/componentstatuses")
    assert "v1 ComponentStatus is deprecated in v1.19+" in answer.headers["Warning"]
    found = {one["metadata"]["name"]: one["conditions"][0]["status"] for one in answer.body["items"]}
    assert found == {"scheduler": "False", "controller-manager": "False", "etcd-0": "True"}
    assert lab.ok("GET", "/api/v1/componentstatuses/etcd-0")["conditions"][0]["message"] == "ok"
    assert lab.fails("GET", "/api/v1/componentstatuses/etcd-9")[0] == 404


def test_the_certificate_of_a_pod_is_for_the_key_in_its_request(lab: Lab) -> None:
    key, other = (p256.key_from(1, name) for name in ("pod", "other"))
    made = lab.ok("POST", REQUESTS, {"metadata": {"name": "a"}, "spec": {
        "signerName": "example.com/pods", "podName": "web", "podUID": "1", "serviceAccountName": "default",
        "serviceAccountUID": "2", "nodeName": "worker-1", "nodeUID": "3",
        "stubPKCS10Request": base64.b64encode(x509.request(x509.CertificateSubject(""), key)).decode(),
    }})
    assert made["spec"]["maxExpirationSeconds"] == 86400
    authority = cluster_authority(1, 0)

    def answer(key: p256.PrivateKey) -> tuple[int, str]:
        chain = authority.sign(x509.CertificateSubject("web"), key.public.der, 0, 7200, (x509.CLIENT_AUTH,))
        condition = {"type": "Issued", "status": "True", "reason": "Issued", "message": "",
                     "lastTransitionTime": "2026-01-01T00:00:00Z"}
        status = {"conditions": [condition], "certificateChain": x509.pem(x509.CERTIFICATE, chain)}
        leaf = x509.read_certificate(chain)
        times_s = {"notBefore": leaf.not_before_s, "notAfter": leaf.not_after_s, "beginRefreshAt": 3600}
        status |= {field: format_time(time_s * 10**9) for field, time_s in times_s.items()}
        found = lab.call("PATCH", f"{REQUESTS}/a/status", {"status": status}, content_type=MERGE)
        assert isinstance(found.body, dict)
        return found.code, str(found.body.get("message", ""))

    assert "was not issued to the requested public key" in answer(other)[1]
    assert answer(key)[0] == 200
    assert "immutable after PodCertificateRequest is issued" in answer(other)[1]


def test_a_pod_certificate_needs_a_signed_request(lab: Lab) -> None:
    wrong = {"metadata": {"name": "b"}, "spec": {"signerName": "x", "stubPKCS10Request": "eA==", "podName": "web"}}
    message = lab.fails("POST", REQUESTS, wrong)[2]
    assert "must be a valid PKCS#10 CSR" in message and "spec.podUID" in message


@pytest.mark.parametrize(("path", "body"), [
    ("node.k8s.io/v1/runtimeclasses", {"handler": "runc"}), ("storage.k8s.io/v1/csidrivers", {"spec": {}}),
    ("storage.k8s.io/v1/csinodes", {"spec": {"drivers": []}}),
    ("storage.k8s.io/v1/namespaces/default/csistoragecapacities", {"storageClassName": "fast"}),
    ("storage.k8s.io/v1/volumeattachments",
     {"spec": {"attacher": "a.io", "nodeName": "a", "source": {"persistentVolumeName": "a"}}}),
])
def test_an_update_must_name_its_version(lab: Lab, path: str, body: dict[str, Any]) -> None:
    body = {"metadata": {"name": "versioned"}, **body}
    made = lab.ok("POST", f"/apis/{path}", body)
    assert "must be specified for an update" in lab.fails("PUT", f"/apis/{path}/versioned", body)[2]
    lab.ok("PUT", f"/apis/{path}/versioned", made)


@pytest.mark.parametrize(("body", "error"), [
    ({"metadata": {"name": "a"}, "spec": {"resourceAttributes": {}}}, '{"name":"a"}: must be empty'),
    ({"spec": {}}, "spec: Invalid value: null: exactly one of nonResourceAttributes or resourceAttributes must be"),
])
def test_an_access_review_has_one_question_and_no_name(lab: Lab, body: dict[str, Any], error: str) -> None:
    assert error in lab.fails("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", body)[2]
