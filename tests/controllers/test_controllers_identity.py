"""Who gets a certificate and for how long, and the controllers of tokens, roles and default objects."""

import base64
import hmac
from typing import Any

import kube
import pytest
from certificate_requests import certificate_request
from memory_lab import at, at_ns
from sync_lab import SyncLab, deleting

from orrery.controllers.identity.account_secrets import AccountSecrets
from orrery.controllers.identity.bootstrap_signer import BootstrapSigner
from orrery.controllers.identity.certificate_approval import CertificateApprover, CertificateCleaner
from orrery.controllers.identity.certificates import CertificateSigner, problem
from orrery.controllers.identity.clusterrole_aggregation import ClusterRoleAggregationController
from orrery.controllers.identity.pod_certificates import PodCertificateCleaner
from orrery.controllers.identity.root_ca import RootCaPublisher
from orrery.controllers.identity.serviceaccount import ServiceAccountController
from orrery.controllers.identity.token_cleaner import TokenCleaner
from orrery.kernel import SECOND
from orrery.machinery.objects import Document
from orrery.machinery.pki import x509
from orrery.machinery.pki.authority import subject_for
from orrery.machinery.resources import CERTIFICATESIGNINGREQUESTS as REQUESTS
from orrery.machinery.resources import CLUSTERROLES, CONFIGMAPS, PODCERTIFICATEREQUESTS, SECRETS, SERVICEACCOUNTS

CLIENT, KUBELET, SERVING = (
    f"kubernetes.io/{name}" for name in ("kube-apiserver-client", "kube-apiserver-client-kubelet", "kubelet-serving")
)
NODE, NODES = "system:node:n1", ("system:nodes",)
SIGNS, AS_CLIENT, AS_SERVER = "digital signature", "client auth", "server auth"
OF_NODE = certificate_request(NODE, *NODES)


def request(*kinds: str, certificate: str = "", **spec: Any) -> Document:
    spec = {"request": OF_NODE, "signerName": KUBELET, "usages": [SIGNS, AS_CLIENT], "username": NODE, **spec}
    status = {"conditions": [{"type": kind, "status": "True", "lastUpdateTime": at(-100)} for kind in kinds]}
    return kube.thing(REQUESTS.kind, "r", version=REQUESTS.api_version, namespace="", metadata={
        "creationTimestamp": at(-300)
    }, spec=spec,
                      status=status | ({"certificate": certificate} if certificate else {}))


@pytest.mark.parametrize(("signer", "name", "groups", "hosts", "usages", "why"), [
    (CLIENT, "a", (), (), [AS_CLIENT], ""), (CLIENT, "a", (), (), [SIGNS], "missing required usage"),
    (CLIENT, "a", (), (), [AS_CLIENT, AS_SERVER, "any"], "invalid usage for client certificate: server auth"),
    (KUBELET, NODE, NODES, (), [SIGNS, AS_CLIENT], ""),
    (KUBELET, NODE, (), (), [SIGNS, AS_CLIENT], "organization is not"),
    (KUBELET, NODE, (*NODES, "system:masters"), (), [SIGNS, AS_CLIENT], "organization is not"),
    (KUBELET, "admin", NODES, (), [SIGNS], "common name does not begin"),
    (KUBELET, NODE, NODES, (), [AS_CLIENT], "usages did not match"),
    (KUBELET, NODE, NODES, (), [SIGNS], "usages did not match"),
    (KUBELET, NODE, NODES, (), [SIGNS, AS_CLIENT, AS_SERVER], "usages did not"),
    (KUBELET, NODE, NODES, ("n1",), [SIGNS, AS_CLIENT], "DNS subjectAltNames are not"),
    (KUBELET, NODE, NODES, ("10.0.0.1",), [], "IP subjectAlt"),
    (SERVING, NODE, NODES, ("n1",), [SIGNS, AS_SERVER], ""),
    (SERVING, NODE, NODES, (), [SIGNS, AS_SERVER], "subjectAltName is required"),
    (SERVING, "admin", NODES, ("n1",), [SIGNS], "usages did not match"),
    (SERVING, "admin", NODES, ("n1",), [SIGNS, AS_SERVER], "common name"),
])
def test_each_signer_has_its_rules(
    signer: str, name: str, groups: Any, hosts: Any, usages: list[str], why: str
) -> None:
    found = problem(signer, subject_for(name, hosts, groups), usages)
    assert why in found and bool(why) == bool(found)


@pytest.mark.parametrize(
    ("asked_s", "ends_s"),
    [
        (600, 600), (8 * 3600 - 1, 8 * 3600 - 1), (8 * 3600, 8 * 3600 - 300), (None, 365 * 86400 - 300),
        (10**9, 365 * 86400 - 300)
    ]
)
def test_a_certificate_lasts_as_asked_but_at_most_a_year_and_begins_five_minutes_early(
    asked_s: int | None, ends_s: int
) -> None:
    lab = SyncLab(CertificateSigner, request("Approved", expirationSeconds=asked_s))
    made = x509.certificate_in(base64.b64decode(lab.status(REQUESTS, "r")["certificate"]).decode())
    assert (made.not_before_s * SECOND, made.not_after_s * SECOND) == (at_ns(-300), at_ns(ends_s))
    assert len(lab.writes()) == 1


def test_only_approved_requests_for_its_signers_are_answered_once() -> None:
    for one in (
        request(), request("Approved", "Failed"), request("Approved", certificate="YQ=="),
        request("Approved", signerName="a/b")
    ):
        assert SyncLab(CertificateSigner, one).writes() == []
    lab = SyncLab(CertificateSigner, request("Approved", usages=[SIGNS]))
    assert lab.condition(REQUESTS, "r", "Failed") == ("True", "SignerValidationFailure") and len(lab.writes()) == 1


@pytest.mark.parametrize(("one", "may", "word"), [
    (request(), {"selfnodeclient", "nodeclient"}, "approving self kubelet"),
    (request(), {"nodeclient"}, "approving kubelet"), (request(), set(), None),
    (request(username="z"), {"selfnodeclient"}, None),
    (request(username="a"), {"selfnodeclient", "nodeclient"}, "approving kubelet"),
    (request("Denied"), {"nodeclient"}, None), (request(signerName=CLIENT), {"nodeclient"}, None),
    (request(signerName=SERVING), {"nodeclient"}, None),
    (request(usages=[SIGNS]), {"nodeclient"}, None),
])
def test_the_request_of_a_kubelet_is_approved_by_the_permissions_of_its_user(
    one: Document, may: set[str], word: str | None
) -> None:
    lab = SyncLab(CertificateApprover)
    lab.api.pages["subjectaccessreviews"] = lambda review: {
        "status": {"allowed": review["spec"]["resourceAttributes"]["subresource"] in may}
    }
    lab.put(one)
    assert len(lab.writes("approval")) == bool(word)
    assert (not word or word in lab.condition(REQUESTS, "r", "Approved", "message")[0])


@pytest.mark.parametrize(("one", "seconds"), [
    (request(), 86400 - 300), (request("Approved"), 86400 - 100), (request("Approved", certificate="YQ=="), 3500),
    (request("Denied"), 3500),
])
def test_requests_are_deleted_an_hour_after_their_answer_or_after_a_day(one: Document, seconds: int) -> None:
    lab = SyncLab(CertificateCleaner, one)
    lab.run(90000)
    assert lab.times("delete") == [seconds + 1] and ("pending for a day" in lab.reports()[0][0]) == (seconds > 3600)


def test_requests_of_pods_are_deleted_after_fifteen_minutes() -> None:
    lab = SyncLab(
        PodCertificateCleaner,
        kube.thing(PODCERTIFICATEREQUESTS.kind, "r", version=PODCERTIFICATEREQUESTS.api_version, spec={})
    )
    lab.run(1000)
    assert lab.times("delete") == [901]


def token(
    name: str = "abcdef", namespace: str = "kube-system", kind: str = "bootstrap.kubernetes.io/token", **fields: str
) -> Document:
    data = {
        "token-id": "abcdef", "token-secret": "s" * 32, "usage-bootstrap-signing": "true",
        **{k.replace("_", "-"): v for k, v in fields.items()}
    }
    encoded = {key: base64.b64encode(value.encode()).decode() for key, value in data.items()}
    return kube.thing("Secret", f"bootstrap-token-{name}", namespace=namespace, type=kind, data=encoded)


@pytest.mark.parametrize(("secret", "times"), [
    (token(expiration=at(30)), [30]), (token(expiration="soon"), [0]), (token(), []),
    (token(namespace="default", expiration=at(0)), []),
    (token(namespace="z", expiration=at(0)), []), (token(kind="Opaque", expiration=at(0)), []),
    (token(kind="z", expiration=at(0)), []),
])
def test_bootstrap_tokens_are_deleted_when_they_expire(secret: Document, times: list[int]) -> None:
    lab = SyncLab(TokenCleaner, secret)
    lab.run(60)
    assert lab.times("delete") == times


@pytest.mark.parametrize(("secret", "signs"), [
    (token(), True), (token(expiration=at(5)), True), (token(expiration=at(0)), False), (token("other"), False),
    (token("a"), False),
    (token(usage_bootstrap_signing="false"), False), (token(usage_bootstrap_signing="yes"), False),
    (token(token_secret=""), False),
    (token(kind="Opaque"), False), (token(kind="z"), False),
])
def test_cluster_info_is_signed_with_exactly_the_valid_tokens(secret: Document, signs: bool) -> None:
    info = kube.thing(
        "ConfigMap", "cluster-info", namespace="kube-public", data={"kubeconfig": "abc", "jws-kubeconfig-old": ""}
    )
    lab = SyncLab(BootstrapSigner, secret, info)
    data = lab.get(CONFIGMAPS, "cluster-info")["data"]
    assert [*data] == ["kubeconfig", "jws-kubeconfig-abcdef"][: 1 + signs] and len(lab.writes()) == 1
    if signs:
        header, signature = data["jws-kubeconfig-abcdef"].split("..")
        assert base64.urlsafe_b64decode(f"{signature}=") == hmac.digest(b"s" * 32, f"{header}.YWJj".encode(), "sha256")
        lab.remove(SECRETS, "bootstrap-token-abcdef")
        assert [*lab.get(CONFIGMAPS, "cluster-info")["data"]] == ["kubeconfig"]


def test_a_token_secret_is_filled_once_and_goes_with_its_account() -> None:
    def secret(name: str, account: str, kind: str = "kubernetes.io/service-account-token", **more: str) -> Document:
        marks = {f"kubernetes.io/service-account.{key}": value for key, value in {"name": account, **more}.items()}
        return kube.thing("Secret", name, metadata={"annotations": marks}, type=kind)

    secrets = secret("good", "b"), secret("none", "x"), secret("old", "b", uid="a"), secret(
        "older", "b", uid="c"
    ), secret("plain", "x", "Opaque")
    lab = SyncLab(AccountSecrets, kube.thing("ServiceAccount", "b"), *secrets, deleting(secret("going", "x")))
    assert sorted(lab.writes()) == [
        "delete secrets/none", "delete secrets/old", "delete secrets/older", "update secrets/good"
    ]
    lab.remove(SERVICEACCOUNTS, "b")
    assert lab.names(SECRETS) == ["going", "plain"]


def test_an_aggregated_role_has_each_rule_of_the_selected_roles_once_and_not_its_own() -> None:
    def role(name: str, verbs: str, label: str = "yes", **more: Any) -> Document:
        return kube.thing("ClusterRole", name, version=CLUSTERROLES.api_version, namespace="", metadata={
            "labels": {"part": label}
        },
                          rules=[{"verbs": [verb]} for verb in verbs], **more)

    whole = role(
        "m", "x", aggregationRule={
            "clusterRoleSelectors": [{"matchLabels": {"part": "yes"}}, {"matchLabels": {"part": "also"}}]
        }
    )
    lab = SyncLab(
        ClusterRoleAggregationController, role("z", "bc", "also"), whole, role("a", "ab"), role("no", "d", "no")
    )
    assert lab.get(CLUSTERROLES, "m")["rules"] == role("", "abc")["rules"] and lab.writes() == ["patch clusterroles/m"]
    lab.remove(CLUSTERROLES, "a", "z")
    assert lab.get(CLUSTERROLES, "m")["rules"] == [] and len(lab.reports()) == 2


@pytest.mark.parametrize(
    ("kind", "resource"), [(RootCaPublisher, CONFIGMAPS), (ServiceAccountController, SERVICEACCOUNTS)],
    ids=["ca", "account"]
)
def test_default_objects_come_back_unless_their_namespace_is_being_deleted(kind: Any, resource: Any) -> None:
    lab = SyncLab(
        kind, kube.thing("Namespace", "default", namespace=""), deleting(kube.thing("Namespace", "going", namespace=""))
    )
    (name,), data = lab.names(resource), lab.all(resource)[0].get("data")
    lab.remove(resource, name)
    lab.change(resource, name, {"data": data and {"ca.crt": "changed"}})
    assert lab.get(resource, name).get("data") == data and len(lab.writes()) == 2 + bool(data)
