"""Who sends a request: valid and wrong tokens, certificates and proxies; and RBAC against a plain reading of rules."""

from __future__ import annotations

import base64
import hashlib
from typing import Any

import pytest
from apiserver_lab import PODS, Lab, pod
from hypothesis import given, settings
from hypothesis import strategies as st

from orrery.apiserver.access_config import AccessConfig
from orrery.apiserver.authorization.decision import Attributes
from orrery.apiserver.authorization.rbac import RbacAuthorizer
from orrery.apiserver.identity import User
from orrery.apiserver.requests import RequestInfo
from orrery.client.events import TlsHandshake
from orrery.kernel import MINUTE, SECOND
from orrery.machinery.pki import p256, tokens, x509
from orrery.machinery.pki.authority import cluster_authority
from orrery.machinery.resources import CLUSTERROLEBINDINGS, CLUSTERROLES, CONFIGMAPS, ROLEBINDINGS, ROLES
from orrery.machinery.resources import PODS as POD_KIND
from orrery.machinery.wire import ApiRequest

ROOT = ("root", ("system:masters",))
ACCOUNTS = "/api/v1/namespaces/default/serviceaccounts"
WHO = "/apis/authentication.k8s.io/v1/selfsubjectreviews"


@pytest.fixture(scope="module")
def lab() -> Lab:
    return Lab()


def who(lab: Lab, token: str = "", certificate: str = "", **headers: str) -> Any:
    """The user of a request with these credentials, or the code of the refusal."""
    given = {name.replace("_", "-"): value for name, value in headers.items()}
    if token:
        given["authorization"] = f"Bearer {token}"
    request = ApiRequest("POST", WHO, {}, given, {}, certificate=certificate)
    response = lab.kernel.run(lab.client.spawn(lab.clients[0].request(request), name="ask").join())
    return response.body["status"]["userInfo"] if response.ok else response.code


def certificate(lab: Lab, name: str, *, authority: str = "kubernetes", seed: int | None = None, life_s: int = 600,
                purpose: str = x509.CLIENT_AUTH) -> str:
    kernel = lab.kernel
    signer = cluster_authority(kernel.seed if seed is None else seed, kernel.epoch_s, authority)
    now_s = kernel.epoch_s + kernel.now_ns // SECOND
    subject = x509.CertificateSubject(name, ("team",))
    made = signer.sign(subject, p256.key_from(name).public.der, now_s, life_s, (purpose,))
    return x509.pem(x509.CERTIFICATE, made)


def test_a_certificate_counts_only_if_it_is_valid_now_and_from_the_clusters_authority(lab: Lab) -> None:
    good, seen = certificate(lab, "jane"), lab.collect(TlsHandshake)
    fingerprint = hashlib.sha256(x509.from_pem(x509.CERTIFICATE, good)).hexdigest()
    assert who(lab, certificate=good) == {
        "username": "jane", "groups": ["team", "system:authenticated"],
        "extra": {"authentication.kubernetes.io/credential-id": [f"X509SHA256={fingerprint}"]},
    }
    assert who(lab, certificate=certificate(lab, "jane", seed=99)) == 401
    assert who(lab, certificate=certificate(lab, "jane", purpose=x509.SERVER_AUTH)) == 401
    assert who(lab, certificate="-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n") == 401
    lab.kernel.run_for(11 * MINUTE)
    assert who(lab, certificate=good) == 401
    seen = [event for event in seen if event.client]
    reasons = [event.refused.partition("x509: ")[2].partition(":")[0].partition(" (")[0] for event in seen]
    assert reasons == [
        "", "certificate signed by unknown authority", "certificate specifies an incompatible key usage",
        "certificate has expired or is not yet valid",
    ]
    assert [message.name for message in seen[0].messages][:2] == ["ClientHello", "ServerHello"]
    assert {event.messages[-1].name for event in seen} == {"Finished"}, "a 401 comes after the handshake"


def test_a_proxy_names_the_user_only_with_its_own_certificate(lab: Lab) -> None:
    proxy = certificate(lab, "front-proxy-client", authority="kubernetes-front-proxy-ca")
    found = who(lab, certificate=proxy, x_remote_user="jane", x_remote_group="a\nb", x_remote_extra_scopes="x")
    assert found == {"username": "jane", "groups": ["a", "b", "system:authenticated"], "extra": {"scopes": ["x"]}}
    assert who(lab, certificate=proxy) == 401
    usual = certificate(lab, "front-proxy-client")
    assert who(lab, certificate=usual, x_remote_user="root")["username"] == "front-proxy-client"


def test_a_token_ends_with_its_time_its_account_and_its_pod(lab: Lab) -> None:
    lab.ok("POST", ACCOUNTS, {"metadata": {"name": "robot"}})
    spec = {"serviceAccountName": "robot", "automountServiceAccountToken": False}
    made = lab.ok("POST", PODS, pod("bound", spec=spec))
    reference = {"kind": "Pod", "apiVersion": "v1", "name": "bound", "uid": made["metadata"]["uid"]}
    plain, bound = (
        lab.ok("POST", f"{ACCOUNTS}/robot/token", {"spec": {"expirationSeconds": 600, **more}})["status"]["token"]
        for more in ({}, {"boundObjectRef": reference})
    )
    assert who(lab, plain)["username"] == who(lab, bound)["username"] == "system:serviceaccount:default:robot"
    lab.ok("DELETE", f"{PODS}/bound")
    assert (who(lab, bound), type(who(lab, plain))) == (401, dict)
    lab.kernel.run_for(10 * MINUTE + 50 * SECOND)
    assert who(lab, plain) != 401  # clocks may differ by a minute
    lab.kernel.run_for(20 * SECOND)
    assert who(lab, plain) == 401
    other = tokens.signed(tokens.unverified_claims(plain), p256.key_from("somebody else"))
    assert who(lab, other) == 401
    assert "less than 10 minutes" in lab.fails("POST", f"{ACCOUNTS}/robot/token", {"spec": {"expirationSeconds": 5}})[2]


def test_a_bootstrap_token_is_a_secret(lab: Lab) -> None:
    values = {
        "token-id": "abcdef", "token-secret": "0123456789abcdef", "usage-bootstrap-authentication": "true",
        "auth-extra-groups": "system:bootstrappers:kubeadm:default-node-token",
    }
    data = {name: base64.b64encode(value.encode()).decode() for name, value in values.items()}
    secret = {"metadata": {"name": "bootstrap-token-abcdef"}, "type": "bootstrap.kubernetes.io/token", "data": data}
    lab.ok("POST", "/api/v1/namespaces/kube-system/secrets", secret)
    assert who(lab, "abcdef.0123456789abcdef") == {"username": "system:bootstrap:abcdef", "groups": [
        "system:bootstrappers", "system:bootstrappers:kubeadm:default-node-token", "system:authenticated",
    ]}
    assert who(lab, "abcdef.0123456789abcdee") == 401
    other = {"data": {"auth-extra-groups": base64.b64encode(b"system:bootstrappers:a,system:masters").decode()}}
    merge = "application/merge-patch+json"
    lab.ok("PATCH", "/api/v1/namespaces/kube-system/secrets/bootstrap-token-abcdef", other, content_type=merge)
    assert who(lab, "abcdef.0123456789abcdef") == 401


def test_others_can_check_tokens_with_the_published_key(lab: Lab) -> None:
    assert lab.call("GET", "/openid/v1/jwks", who=("jane", ())).code == 403
    robot = ("system:serviceaccount:default:robot", ("system:serviceaccounts",))
    (key,) = lab.ok("GET", "/openid/v1/jwks", who=robot)["keys"]
    assert (key["kty"], key["alg"]) == ("EC", "ES256")
    assert lab.ok("GET", "/.well-known/openid-configuration", who=robot)["issuer"].startswith("https://kubernetes.default")


def test_without_anonymous_users_a_request_needs_credentials() -> None:
    lab = Lab(access=AccessConfig(anonymous=False))
    assert lab.call("GET", "/version", who=("", ())).code == 401


# -- RBAC against a direct reading of the rules

NAMES = st.sampled_from(["a", "b"])
WORDS = {"verbs": ["get", "delete", "*"], "apiGroups": ["", "apps", "*"], "resources": ["pods", "configmaps", "*"]}
RULES = st.fixed_dictionaries(
    {field: st.lists(st.sampled_from(words), min_size=1, max_size=2) for field, words in WORDS.items()},
    optional={"resourceNames": st.lists(NAMES, max_size=1)},
)


class Policy:
    """Roles and bindings without a server."""

    def __init__(self, objects: dict[Any, list[dict[str, Any]]]) -> None:
        self._objects = objects

    def version(self, resource: Any) -> int:
        return 1

    def listed(self, resource: Any, namespace: str = "") -> list[dict[str, Any]]:
        listed = self._objects.get(resource, [])
        return [one for one in listed if not namespace or one["metadata"].get("namespace") == namespace]

    def find(self, resource: Any, namespace: str, name: str) -> dict[str, Any] | None:
        return next((one for one in self.listed(resource, namespace) if one["metadata"]["name"] == name), None)


@pytest.mark.integration
@settings(max_examples=300, deadline=None)
@given(
    st.lists(RULES, max_size=3), st.lists(RULES, max_size=3), st.booleans(), st.sampled_from(["get", "delete"]),
    st.sampled_from([POD_KIND, CONFIGMAPS]), st.sampled_from(["team", "other"]), NAMES,
)
def test_nobody_can_do_what_no_rule_allows(
    wide: list[Any], narrow: list[Any], is_member: bool, verb: str, kind: Any, namespace: str, name: str
) -> None:
    """`wide` is bound in the whole cluster, `narrow` in one namespace, to a group."""
    subject = [{"kind": "Group", "name": "people"}]
    policy = Policy({
        CLUSTERROLES: [{"metadata": {"name": "wide"}, "rules": wide}],
        ROLES: [{"metadata": {"name": "narrow", "namespace": "team"}, "rules": narrow}],
        CLUSTERROLEBINDINGS: [
            {"metadata": {"name": "x"}, "roleRef": {"kind": "ClusterRole", "name": "wide"}, "subjects": subject},
        ],
        ROLEBINDINGS: [{
            "metadata": {"name": "y", "namespace": "team"}, "roleRef": {"kind": "Role", "name": "narrow"},
            "subjects": subject,
        }],
    })
    user = User("jane", ("people",) if is_member else ())
    decision = RbacAuthorizer(policy).decide(Attributes(user, RequestInfo(verb, "", kind, "", namespace, name)))
    wanted = (("verbs", verb), ("apiGroups", ""), ("resources", kind.plural))
    expected = is_member and any(
        all({value, "*"} & {*rule[field]} for field, value in wanted)
        and name in (rule.get("resourceNames") or [name])
        for rule in (*wide, *(narrow if namespace == "team" else ()))
    )
    assert (decision.allowed is True) == expected


def review(lab: Lab, token: str, *audiences: str) -> Any:
    spec = {"token": token, "audiences": list(audiences)}
    return lab.ok("POST", "/apis/authentication.k8s.io/v1/tokenreviews", {"spec": spec})["status"]


def test_the_token_of_a_pod_outlives_its_node_but_not_its_own_deletion() -> None:
    lab = Lab()
    lab.ok("POST", "/api/v1/nodes", {"metadata": {"name": "n"}})
    lab.ok("POST", PODS, pod("held", spec={"nodeName": "n"}))
    of_pod, of_node = (
        lab.ok("POST", f"{ACCOUNTS}/default/token", {"spec": {"boundObjectRef": bound}})["status"]["token"]
        for bound in ({"kind": "Pod", "name": "held"}, {"kind": "Node", "name": "n"})
    )
    lab.ok("DELETE", "/api/v1/nodes/n")
    lab.ok("DELETE", f"{PODS}/held")  # no kubelet ends it
    lab.settle(80)
    assert review(lab, of_node)["error"] == "[invalid bearer token, service account token has been invalidated]"
    assert review(lab, of_pod)["authenticated"]
    assert review(lab, of_pod, "vault")["error"].endswith('"] is invalid for the target audiences ["vault"]]')
    lab.settle(20)
    assert who(lab, of_pod) == 401


def test_only_the_token_of_a_pod_lasts_longer_than_was_asked(lab: Lab) -> None:
    token = lab.ok("POST", f"{ACCOUNTS}/default/token", {"spec": {"expirationSeconds": 3607}})["status"]["token"]
    claims = tokens.unverified_claims(token)
    assert claims["exp"] - claims["iat"] == 3607
