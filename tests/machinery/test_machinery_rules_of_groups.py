"""Rules of the smaller API groups, from a request's body on: a specimen, and the start of each error or warning."""

from __future__ import annotations

import base64
from typing import Any

import pytest
import yaml
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.x509 import CertificateSigningRequestBuilder, Name

from orrery.machinery import resources as r
from orrery.machinery.kinds.horizontalpodautoscalers import HORIZONTALPODAUTOSCALERS_V1
from orrery.machinery.objects import Document
from orrery.machinery.pki import p256, x509
from orrery.machinery.resource import Resource
from orrery.machinery.serving import tables
from orrery.machinery.time import format_time
from orrery.machinery.validation import validate_create, warnings
from orrery.machinery.writing import schema
from orrery.machinery.writing.defaults import apply_defaults

TARGET = "maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}"
ATTACHED = "spec: {attacher: a.io, nodeName: a, source: {inlineVolumeSpec: {%s}}}"
INLINE = "spec.source.inlineVolumeSpec"
POLICY = (
    "spec: {matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [''], apiVersions: [v1], "
    "resources: [%s]}]}, %s}"
)
ALWAYS = "validations: [{expression: 'true'}]"
KEY = p256.key_from(1, "pod")
ROOT = x509.pem(x509.CERTIFICATE, x509.issue(
    x509.CertificateSubject("a"), KEY.public.der, "a", KEY, not_before_s=0, not_after_s=1, is_authority=True
))
WITH_HEADER = ROOT.replace("-----\n", "-----\nComment: a\n\n", 1)
SECRET = x509.pem(x509.PRIVATE_KEY, x509.private_key_der(KEY))


def sent(kind: Resource, content: str | Document, name: str = "web") -> Document:
    """An object as the API server has it before validation."""
    given = yaml.safe_load(f"{{{content}}}") if isinstance(content, str) else content
    metadata = {"name": name, **({"namespace": "demo"} if kind.namespaced else {}), **given.get("metadata", {})}
    whole = {"apiVersion": kind.api_version, "kind": kind.kind, **given, "metadata": metadata}
    return apply_defaults(kind, schema.decode(whole, kind.api_version, kind.kind).document)


def expect(found: list[Any], starts: list[str]) -> None:
    texts = [str(one) for one in found]
    assert len(texts) == len(starts) and all(map(str.startswith, texts, starts, strict=False)), texts


@pytest.mark.parametrize(("kind", "content", "errors"), [
    (r.HORIZONTALPODAUTOSCALERS, f"spec: {{{TARGET}, behavior: {{scaleUp: {{policies: []}}, scaleDown: {{}}}}}}", [
        "spec.behavior.scaleUp.policies: Required value: must specify at least one Policy",
    ]),
    (HORIZONTALPODAUTOSCALERS_V1,
     f"metadata: {{annotations: {{autoscaling.alpha.kubernetes.io/metrics: '5'}}}}, spec: {{{TARGET}, minReplicas: 0}}",
     ["spec.metrics: Forbidden: must specify at least one Object or External metric"]),
    (r.PRIORITYLEVELCONFIGURATIONS,
     "metadata: {annotations: {flowcontrol.k8s.io/v1beta3-preserve-zero-concurrency-shares: ''}}, spec: {type: Limited,"
     " exempt: {}, limited: {lendablePercent: 101, borrowingLimitPercent: -1, limitResponse: {type: Reject}}}", [
        "metadata.annotations: Forbidden", "spec.exempt: Forbidden", "spec.limited.lendablePercent: Invalid value: 101",
        "spec.limited.borrowingLimitPercent: Invalid value: -1",
    ]),
    (r.IPADDRESSES, "metadata: {name: '2001:db8:0::1'}, spec: {parentRef: {resource: services, name: a}}", [
        'metadata.name: Invalid value: "2001:db8:0::1": must be in canonical form ("2001:db8::1")',
    ]),
    (r.ENDPOINTSLICES, "addressType: IPv6, endpoints: [{addresses: ['2001:DB8::1'], deprecatedTopology: {a b: c}}]", [
        'endpoints[0].addresses[0]: Invalid value: "2001:DB8::1": must be in canonical form ("2001:db8::1")',
    ]),
    (r.CLUSTERROLES, "aggregationRule: {clusterRoleSelectors: [{matchExpressions: [{key: a, operator: In}]}]}", [
        "aggregationRule.clusterRoleSelectors[0].matchExpressions[0].values: Required value",
        "aggregationRule.clusterRoleSelectors[0]: Invalid value: null: invalid label selector.",
    ]),
    (r.PODDISRUPTIONBUDGETS, "metadata: {name: 'My:Budget'}", []),
    (r.CSIDRIVERS, "spec: {tokenRequests: [{audience: a}, {audience: a, expirationSeconds: 1}]}", [
        'spec.tokenRequests[1].audience: Duplicate value: "a"',
    ]),
    (r.VOLUMEATTACHMENTS, ATTACHED % "accessModes: [ReadWriteOnce], csi: {driver: a.io, volumeHandle: a}", []),
    (r.VOLUMEATTACHMENTS, ATTACHED % "claimRef: {}, persistentVolumeReclaimPolicy: Delete, volumeMode: Block", [
        f"{INLINE}.claimRef: Forbidden", f"{INLINE}.csi: Required value", f"{INLINE}.accessModes: Required value",
        f"{INLINE}.persistentVolumeReclaimPolicy: Forbidden", f"{INLINE}: Required value: must specify a volume type",
        f"{INLINE}.volumeMode: Forbidden",
    ]),
    (r.VALIDATINGADMISSIONPOLICIES, POLICY % ("pods, '*'", ALWAYS), []),
    (r.VALIDATINGADMISSIONPOLICIES,
     POLICY % ("'*', pods", f"{ALWAYS}, paramKind: {{apiVersion: a.io/, kind: A}}, variables: [{{name: a}}]"), [
        'spec.paramKind.apiVersion: Invalid value: "a.io/": version must be specified',
        "spec.matchConstraints.resourceRules[0].resources: Invalid value",
        "spec.variables[0].expression: Required value: expression is not specified",
    ]),
    (r.VALIDATINGADMISSIONPOLICIES, POLICY % ("pods", (
        "validations: [{expression: 'true', messageExpression: 'authorizer.requestResource.check(\"get\").reason()'}]"
    )), ["spec.validations[0].messageExpression: Invalid value"]),
])
def test_what_is_refused(kind: Resource, content: str, errors: list[str]) -> None:
    expect(validate_create(kind, sent(kind, content)), errors)


@pytest.mark.parametrize(("kind", "content", "start"), [
    (r.RUNTIMECLASSES, "scheduling: {nodeSelector: {beta.kubernetes.io/os: linux}}", "scheduling.nodeSelector: deprec"),
    (r.CSISTORAGECAPACITIES, "nodeTopology: {matchLabels: {beta.kubernetes.io/os: linux}}", "nodeTopology.matchLabels"),
    (r.CSIDRIVERS, "spec: {tokenRequests: [{audience: a}]}", "spec.serviceAccountTokenInSecrets is unset"),
    (r.RESOURCESLICES, "spec: {driver: GPU.io}", "spec.driver: driver names should be lowercase"),
])
def test_what_is_warned_of(kind: Resource, content: str, start: str) -> None:
    expect(warnings.of(sent(kind, content)), [start])


@pytest.mark.parametrize(("name", "text", "problems"), [
    ("a.io:b:c", ROOT.replace("\n", "\r\n"), []),
    ("a.io:b:c:d", ROOT, ["a lowercase RFC 1123 subdomain"]),
    ("a.io:b:c", ROOT + ROOT, ["duplicate trust anchor (indices [0 1])"]),
    ("a.io:b:c", ROOT + ROOT + WITH_HEADER + SECRET, ["entry 2 has PEM block headers", "entry 3 has bad block type"]),
], ids=["windows", "name", "twice", "others"])
def test_a_trust_bundle(name: str, text: str, problems: list[str]) -> None:
    bundle = sent(r.CLUSTERTRUSTBUNDLES, {"spec": {"signerName": "a.io/b", "trustBundle": text}}, name)
    expect([cause.message.partition('": ')[2] for cause in validate_create(r.CLUSTERTRUSTBUNDLES, bundle)], problems)


def encoded(data: bytes) -> str:
    return base64.b64encode(data).decode()


def of_status(kind: Resource, old: Document, status: Document) -> list[Any]:
    return kind.strategy(kind).check_status({**old, "status": status}, old)


@pytest.mark.parametrize(("text", "problems"), [
    (ROOT + ROOT, []), (ROOT + SECRET, ["only CERTIFICATE PEM blocks are allowed"]),
    (WITH_HEADER, ["no PEM block headers"]), (ROOT + x509.pem(x509.CERTIFICATE, b"a"), ["x509: malformed"]),
    ("text", ["must contain at least one"]),
], ids=["chain", "key", "header", "malformed", "none"])
def test_what_a_signer_writes(text: str, problems: list[str]) -> None:
    kind = r.CERTIFICATESIGNINGREQUESTS
    causes = of_status(kind, sent(kind, {}), {"certificate": encoded(text.encode())})
    expect([cause.message.partition('": ')[2] for cause in causes], problems)


def pod_request(stub: bytes) -> Document:
    return sent(r.PODCERTIFICATEREQUESTS, {"spec": {
        "signerName": "a.io/b", "podName": "a", "podUID": "1", "serviceAccountName": "a", "serviceAccountUID": "2",
        "nodeName": "a", "nodeUID": "3", "maxExpirationSeconds": 9000, "stubPKCS10Request": encoded(stub),
    }})


def test_the_key_of_a_pod_must_be_strong() -> None:
    weak = CertificateSigningRequestBuilder(Name([])).sign(rsa.generate_private_key(65537, 1024), hashes.SHA256())
    causes = validate_create(r.PODCERTIFICATEREQUESTS, pod_request(weak.public_bytes(serialization.Encoding.DER)))
    expect(causes, ['spec.stubPKCS10Request: Invalid value: "1024-bit modulus": RSA keys must have modulus size 3072'])


@pytest.mark.parametrize(("lifetime_s", "host", "changes", "problems"), [
    (7200, "web", {}, []),
    (3599, "web", {}, ["lifetime must be >= 1 hour"]),
    (9001, "web", {}, ["lifetime must be <= spec.maxExpirationSeconds (9000)"]),
    (7200, "web..io", {}, ["DNSName should not contain '..'"]),
    (7200, "web", {"notAfter": None}, ["status.notAfter: Required value"]),
    (7200, "web", {"notBefore": "1970-01-01T00:00:01Z"}, ["must be set to the NotBefore time"]),
    (7200, "web", {"beginRefreshAt": "1970-01-01T01:50:01Z"}, ["at least 10 minutes before status.notAfter"]),
    (7200, "web", {"conditions": None}, ["status: Invalid value: status is immutable unless transitioning"]),
    (7200, "web", {"conditions": [{"type": "Issued", "status": "True"}]}, ["lastTransitionTime: Req", "reason: Req"]),
])
def test_the_certificate_of_a_pod(lifetime_s: int, host: str, changes: Document, problems: list[str]) -> None:
    subject, start = x509.CertificateSubject("web", dns_names=(host,)), format_time(0)
    leaf = x509.issue(subject, KEY.public.der, "a", KEY, not_before_s=0, not_after_s=lifetime_s)
    status = {
        "conditions": [{"type": "Issued", "status": "True", "reason": "Done", "lastTransitionTime": start}],
        "certificateChain": x509.pem(x509.CERTIFICATE, leaf) + ROOT, "notBefore": start,
        "notAfter": format_time(lifetime_s * 10**9), "beginRefreshAt": format_time(1800 * 10**9), **changes,
    }
    asked = pod_request(x509.request(x509.CertificateSubject(""), KEY))
    causes = of_status(r.PODCERTIFICATEREQUESTS, asked, {key: value for key, value in status.items() if value})
    assert len(causes) == len(problems) and all(map(str.__contains__, map(str, causes), problems, strict=False)), causes


def test_a_migration_has_common_conditions() -> None:
    kind = r.STORAGEVERSIONMIGRATIONS
    causes = of_status(kind, sent(kind, {}), {"conditions": [{"type": "Running", "status": "True", "reason": "Yes"}]})
    expect(causes, ["status.conditions[0].lastTransitionTime: Required value"])


@pytest.mark.parametrize(("kind", "contents", "rows"), [
    (r.DEVICETAINTRULES, ["spec: {taint: {key: a, effect: None, timeAdded: '1970-01-01T00:00:00Z'}}"],
     [["a", "", "None", "9s", "<unknown>"]]),
    (r.IPADDRESSES, ["spec: {parentRef: {group: a.io, resource: Gateways, name: b}}"], [["gateways.a.io/b"]]),
    (r.STORAGEVERSIONMIGRATIONS,
     ["spec: {resource: {resource: pods}}, status: {conditions: [{type: Failed, status: 'True'}]}"],
     [["pods", "Failed"]]),
    (r.FLOWSCHEMAS, ["spec: {matchingPrecedence: 9}", "spec: {matchingPrecedence: 2}"],
     [["", number, "<none>", "<unknown>", "?"] for number in (2, 9)]),
])
def test_what_is_printed(kind: Resource, contents: list[str], rows: list[list[Any]]) -> None:
    table = tables.table(kind, [sent(kind, content) for content in contents], now_s=9)
    assert [row["cells"][1:] for row in table["rows"]] == rows
    assert len(table["columnDefinitions"]) == 1 + len(rows[0])
